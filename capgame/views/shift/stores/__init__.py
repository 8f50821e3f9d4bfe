"""Builds the pictures of what each node stores, from the shapes in `strategies/stored.py`."""
