"""Screens for puzzles."""
