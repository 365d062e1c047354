options: {nodes: 1, nemesis: none, runs: 1, time-limit: 2s, settle: 1s}
servers:
  - command: ./asserts {{.Args}} nothing
    ready: ./asserts ready
