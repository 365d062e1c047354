options: {nemesis: none, runs: 1, time-limit: 2}
# The first is where Molly would put the port api of n0, and the last is ephemeral.
fixed-ports: {peer: [7000, 9001, 40001]}
ports: [api]
servers:
  - command: ./fixed-ports {{.Port.peer}} {{.Port.api}}
