# etcd answers serializable reads from one member's state, so they can be stale.
# With READS=linearizable in the environment, the test passes.
options:
  workload: lin-kv
  nodes: 3
  time-limit: 4s
  request-timeout: 1s
  init-timeout: 60s
ports: [client, peer]
servers:
  - command: >-
      etcd --name m{{.Index}} --data-dir '{{.Dir}}/data'
      --listen-client-urls http://127.0.0.1:{{.Port.client}}
      --advertise-client-urls http://127.0.0.1:{{.Port.client}}
      --listen-peer-urls http://127.0.0.1:{{.Port.peer}}
      --initial-advertise-peer-urls http://127.0.0.1:{{.Proxy.peer}}
      --initial-cluster {{range .All}}{{if .Index}},{{end}}m{{.Index}}=http://127.0.0.1:{{.Proxy.peer}}{{end}}
      --heartbeat-interval 50 --election-timeout 500
    ready: etcdctl --endpoints 127.0.0.1:{{.Port.client}} endpoint health
# The status has the columns "is leader" and "is learner".
leader: >-
  sh -c 'etcdctl --endpoints 127.0.0.1:{{.Port.client}} endpoint status | grep ", true, false"'
client: python3 client.py {{.Port.client}}
