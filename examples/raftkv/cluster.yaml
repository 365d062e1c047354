options:
  workload: lin-kv
  nodes: 3
ports: [http, raft]
servers:
  - command: >-
      ./server -dir {{.Dir}} -id {{.Index}} -raft 127.0.0.1:{{.Port.raft}} {{.Args}}
      {{range .All}} 127.0.0.1:{{.Port.http}}=127.0.0.1:{{.Proxy.raft}} {{end}}
client: ./client 127.0.0.1:{{.Port.http}}
