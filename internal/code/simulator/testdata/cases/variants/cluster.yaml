options: {workload: g-set, nodes: 1}
ports: [api]
servers:
  - command: ./variants server 127.0.0.1:{{.Port.api}} {{.Dir}} {{.Args}}
client: ./variants client 127.0.0.1:{{.Port.api}}
