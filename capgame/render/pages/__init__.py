"""Standalone pages: help, settings, tutorial, share codes, the level editor and puzzles."""
