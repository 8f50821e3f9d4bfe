"""Finds the shipped levels' best plays and the nights to deal, and tests both. See CONTRIBUTING.md."""
