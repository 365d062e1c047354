options: {workload: lin-kv, no-cas: yes, nemesis: kill, nodes: 5}
ports: [api, peer]
servers:
  - command: >-
      ./elections server :{{.Port.api}} {{.Index}}
      {{range .All}} {{.Host}}:{{.Proxy.peer}}{{end}}
client: ./elections client 127.0.0.1:{{.Port.api}}
