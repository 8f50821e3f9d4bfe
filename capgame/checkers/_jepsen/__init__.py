"""The workloads of Jepsen under its names, judged as its own checkers and Knossos' models define them."""
