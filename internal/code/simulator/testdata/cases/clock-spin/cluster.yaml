options: {nodes: 1, nemesis: none, runs: 1, time-limit: 3}
servers:
  - command: ./clock-spin
