options: {workload: g-set, nodes: 1}
ports: [api]
servers:
  - command: ./badger server 127.0.0.1:{{.Port.api}} {{.Dir}} {{.Args}}
client: ./badger client 127.0.0.1:{{.Port.api}}
