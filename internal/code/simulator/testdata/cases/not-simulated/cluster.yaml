options: {nodes: 1, nemesis: kill, runs: 2, time-limit: 6}
servers:
  - command: ./not-simulated {{.Dir}} {{.Args}}
