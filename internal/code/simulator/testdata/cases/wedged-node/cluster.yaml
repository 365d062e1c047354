options: {workload: echo, nemesis: [kill, kill-all], runs: 3, time-limit: 4}
ports: [api]
servers:
  - command: ./wedged-node server {{.Port.api}} {{.Dir}} {{.Index}} {{.Args}}
client: ./wedged-node client {{.Port.api}}
