options: {nodes: 5, nemesis: [kill], time-limit: 2, nemesis-interval: 0.5, settle: 0.1}
servers:
  - command: ./server {{.Index}}
