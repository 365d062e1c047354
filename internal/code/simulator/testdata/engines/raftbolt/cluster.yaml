options: {workload: g-set}
ports: [api, raft]
servers:
  - command: >-
      ./raftbolt server 127.0.0.1:{{.Port.api}} {{.Dir}} 127.0.0.1:{{.Port.raft}}
      {{range .All}}127.0.0.1:{{.Port.raft}},{{end}} {{.Args}}
client: ./raftbolt client 127.0.0.1:{{.Port.api}}
