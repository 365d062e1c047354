options: {nodes: 1, nemesis: none, runs: 1, time-limit: 1s, settle: 1s}
servers:
  - command: ./antithesis {{.Args}} nothing
