# Valkey replicates asynchronously. An isolated primary keeps acknowledging writes, and discards
# them after Sentinel has promoted a replica. Member 0 is the first primary.
options:
  workload: g-set
  nodes: 3
  time-limit: 4s
  nemesis-interval: 5s
  runs: 20
  init-timeout: 60s
  settle: 15s
ports: [data, sentinel]
servers:
  - command: valkey-server '{{.Dir}}/valkey.conf'
    files:
      valkey.conf: |
        bind 127.0.0.1
        port {{.Port.data}}
        dir "{{.Dir}}"
        save ""
        replica-announce-ip 127.0.0.1
        replica-announce-port {{.Proxy.data}}
        repl-diskless-sync-delay 0
        {{if .Index}}replicaof 127.0.0.1 {{(index .All 0).Proxy.data}}{{end}}
    ready: sh -c 'valkey-cli -p {{.Port.data}} role | grep -Ex "master|connected"'
  - command: valkey-server '{{.Dir}}/sentinel.conf' --sentinel
    files:
      sentinel.conf: |
        bind 127.0.0.1
        port {{.Port.sentinel}}
        dir "{{.Dir}}"
        sentinel myid {{printf "%040d" .Index}}
        sentinel announce-ip 127.0.0.1
        sentinel announce-port {{.Proxy.sentinel}}
        sentinel monitor main 127.0.0.1 {{(index .All 0).Proxy.data}} 2
        sentinel down-after-milliseconds main 800
        sentinel failover-timeout main 2000
        {{range .All}}{{if ne .Index $.Index}}
        sentinel known-sentinel main 127.0.0.1 {{.Proxy.sentinel}} {{printf "%040d" .Index}}
        {{end}}{{end}}
    ready: sh -c 'valkey-cli -p {{.Port.sentinel}} sentinel ckquorum main | grep OK'
client: python3 client.py {{.Port.data}}
