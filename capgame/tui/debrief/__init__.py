"""Screens that explain a finished run."""
