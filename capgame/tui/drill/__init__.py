"""A drill on the choice screen: its table of scenarios, and the keys that test a design and go on call."""
