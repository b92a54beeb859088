# Two groups in which each key of a group file stands once at least, as they are written back.
- group: east
  description: Every key
  nodes: [alpha, beta]
  assignment: balanced
  timers: { lease: 3s, renew-every: 150ms }
  failover: manual
  fallback: automatic
  on-quorum-loss: continue
  instances:
    - name: nms
      home: alpha
      addresses: ["10.77.0.100/24", "fd00::1/64 dev eth0 on alpha, ens1 on beta"]
      ports: [5432, 8000]
      services:
        - name: web
          kind: process
          start: [run, web]
          stop: [end, web]
          environment: { LANG: C }
          probe: { command: [ask, web] }
          critical: false
          delay: 2m
          interval: 1s
          restarts: 1
          after: [disk]
          mode: manual
          manualStop: move
        - name: disk
          kind: probe
          probe: { volume: { directory: /srv, warning: 50, serious: 60, critical: 70 } }
          critical: true
          delay: 3s
          after: []
        - name: unit
          kind: systemd
          unit: web@1.service
          probe: { http: "http://127.0.0.1/", expect: Welcome }
          critical: true
          delay: 5s
          restarts: 3
        - name: agent
          kind: ocf
          agent: "ocf:heartbeat:nginx"
          parameters: { configfile: /etc/nginx.conf }
          probe: { tcp: "[::1]:80" }
          critical: true
          delay: 5s
          restarts: 3
        - name: query
          kind: probe
          probe:
            jdbc: { url: "jdbc:h2:x", user: u, password-file: /p, query: SELECT 2 }
          critical: true
          delay: 5s
        - name: radius
          kind: process
          start: [radius]
          runs: both
          critical: false
          delay: 5s
          restarts: 3
        - name: box
          kind: container
          runtime: docker
          image: registry.example.org:5000/team/nms:4.2
          command: [serve]
          user: "1000:1000"
          volumes: ["/srv/nms:/data", "/etc/nms:/etc/nms:ro,z"]
          environment-file: /etc/nms/env
          options: [--memory=2g, --init]
          environment: { LANG: C }
          critical: true
          delay: 5s
          restarts: 3
      hooks:
        before-start: { run: [/dns, add], limit: 3s, required: true }
        after-start: { run: [/dns, add], limit: 5s }
        after-resume: { run: [/dns, add], limit: 5s }
        before-stop: { run: [/dns, remove], limit: 5s }
        after-stop: { run: [/dns, remove], limit: 5s }
      on-lease-loss: kill
      during-move: refuse
      databases:
        - name: both
          engine: postgresql
          protection: synchronous
          withoutStandby: continue
          port: 5432
          settings: { max_connections: "300" }
          copies: true
        - name: one
          engine: postgresql
          protection: none
          port: 5433
          adopt: /srv/db/data
          config-file: /srv/db/postgresql.conf
          programs: /srv/db/bin
          unit: db.service
        - name: cold
          engine: mariadb
          protection: cold
          host: localhost
          port: 3307
          user: copier
          password-file: /p
          backup: false
          transfer: false
          restore: false
          check: [/check]
        - name: file
          engine: h2
          protection: cold
          directory: /srv/h2
          user: sa
          backup: true
          transfer: true
          restore: true
        - name: other
          engine: command
          protection: cold
          directory: /srv/other
          user: other
          backup: true
          transfer: true
          restore: true
          commands: { backup: [/backup], restore: [/restore], verify: [/verify] }
      copies:
        mode: single
        schedule: every 30m
        zone: Europe/Berlin
        make-up: false
        restore: manual
        backup-path: /srv/out
        restore-path: /srv/in
        keep: 3
        keep-for: 14d
        keep-space: 200G
        parallel: 4
        bandwidth: 50
        key-file: /key
        late-after: 26h
      jobs: [report.timer, /etc/cron.d/report]
      compare: [/etc/php]
      local: [/var/cache/nms]
    - name: other
      home: beta
      ports: [443]
      publish:
        routed: { addresses: ["198.51.100.10", "2001:db8::10"], interface: dummy0, check-bgp: false }
        dns:
          name: other.example.org
          zone: example.org
          servers: ["192.0.2.53"]
          port: 5353
          key-file: /dns.key
          ttl: 30s
          targets: { alpha: ["192.0.2.1"], beta: ["192.0.2.2", "2001:db8::2"] }
        hook: { run: [/cloud-address], limit: 20s }
      services:
        - { name: names, kind: probe, probe: { udp: "127.0.0.1:53", preset: dns }, critical: true, delay: 5s }
        - { name: echo, kind: probe, probe: { tcp: "127.0.0.1:7", send: hello, expect: hello }, critical: true, delay: 5s }
      files:
        - path: /var/www
          max-lag: 1m
          exclude: ["*.tmp"]
      mirror: { paths: [/var/lib/other], size: 2G }
- group: west
  nodes: [gamma]
  assignment: active-standby
  timers: classic
  failover: automatic
  fallback: manual
  instances:
    - name: alone
      home: gamma
