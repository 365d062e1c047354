options: {nodes: 1, runs: 1, nemesis: none, time-limit: 5s}
servers:
  - command: ./probe {{.Dir}}
