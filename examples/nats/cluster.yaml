options:
  workload: g-set
  rate: 5 # each read fetches the whole stream
  settle: 30s # JetStream can take 10 s to elect a leader
ports: [client, route]
servers:
  - command: ./nats-server --config {{.Dir}}/nats.conf {{.Args}}
    files:
      nats.conf: |
        server_name: n{{.Index}}
        listen: "127.0.0.1:{{.Port.client}}"
        jetstream { store_dir: "{{.Dir}}", sync_interval: always }
        cluster {
          name: molly
          listen: "127.0.0.1:{{.Port.route}}"
          no_advertise: true
          routes: [{{range .All}} "nats://127.0.0.1:{{.Proxy.route}}", {{end}}]
        }
setup: ./client 127.0.0.1:{{.Port.client}} {{len .All}}
client: ./client 127.0.0.1:{{.Port.client}}
