"""The drawings of week mode: the budgets between nights, and the top bar of a night."""
