"""Running a session in real time: frames, automatic pauses, rewinding and background jobs."""
