"""Message transport: the `network` connects node `processes`, each `client` and the `services`."""
