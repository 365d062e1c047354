options: {workload: echo, nodes: 1, nemesis: none, runs: 1, time-limit: 2}
build: {dir: server}
servers:
  - command: ./loopvar
client: ./client
