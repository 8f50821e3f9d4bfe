name: Bug report
description: A crash, a wrong verdict or score, or a screen that misleads.
labels: [bug]
body:
  - type: textarea
    id: what
    attributes:
      label: What happened, and what did you expect?
      description: If the game wrote a crash report, attach the file that it named.
    validations:
      required: true
  - type: textarea
    id: code
    attributes:
      label: Share code
      description: >-
        The code holds the level, seed, strategy and moves, so it repeats your run exactly. It starts with `cap`.
        Press `y` in the debrief to copy it, or add `--save run.capreplay` to `capgame run` and paste that file.
        If the bug is not in a run, give the command or the keys instead.
      render: text
    validations:
      required: true
  - type: input
    id: version
    attributes:
      label: Version
      description: What `capgame --version` prints, and the commit if you installed from a clone.
    validations:
      required: true
  - type: input
    id: system
    attributes:
      label: System, Python version, terminal and its size
      placeholder: Debian 12, Python 3.15, tmux in xterm, 80x24
