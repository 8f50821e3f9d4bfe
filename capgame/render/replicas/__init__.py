"""The table of what the replicas store, with a row for each node."""
