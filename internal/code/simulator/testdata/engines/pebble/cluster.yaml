options: {workload: g-set, nodes: 1}
ports: [api]
servers:
  - command: ./pebble server 127.0.0.1:{{.Port.api}} {{.Dir}} {{.Args}}
client: ./pebble client 127.0.0.1:{{.Port.api}}
