options: {nodes: 1, runs: 2, nemesis: none}
env:
  FIRST: "{{(index .All 0).Host}}"
setup: ./setup
servers:
  - command: ./server {{.Args}} idle
