# A good group file, and what is said when a piece of it ("from") is written otherwise ("to").
# "fields" are the paths that must be named, all of them and no other, in this order.
base: |
  group: campus
  description: Campus services
  nodes: [alpha, beta]
  assignment: active-standby
  timers: fast
  failover: automatic
  fallback: manual
  on-quorum-loss: stop
  instances:
    - name: nms
      home: alpha
      addresses: ["10.77.0.100/24 dev eth0", "fd00::100/64 dev eth0"]
      ports: [5432, 8000]
      hooks:
        before-start: { run: ["/etc/understudy/dns", add], limit: 3s, required: true }
        after-stop: { run: ["/etc/understudy/dns", remove] }
      services:
        - name: web
          kind: process
          start: ["python3", "-m", "http.server", 8000]
          environment: { LANG: C, WORKERS: 2 }
          probe: { http: "http://127.0.0.1:8000/" }
          critical: true
          delay: 5s
          restarts: 2
        - name: link
          kind: probe
          probe: { tcp: "[::1]:80" }
          critical: false
      databases:
        - name: nms
          engine: postgresql
          protection: synchronous
          withoutStandby: wait
          port: 5433

cases:
  - { shows: a key that is not known, from: "delay: 5s", to: "dealy: 5s", fields: ["instances[0].services[0].dealy"] }
  - { shows: a key of the group that is not known, from: "timers: fast", to: "timer: fast", fields: [timer] }
  - { shows: a key without a value, from: "failover: automatic", to: "failover:", fields: [failover] }
  - { shows: a missing name, from: "group: campus", to: "", fields: [group] }
  - { shows: a group name with a blank, from: "group: campus", to: "group: cam pus", fields: [group] }
  - { shows: a group name that is a list, from: "group: campus", to: "group: [7]", fields: [group] }
  - { shows: a forbidden character in the description, from: "Campus services", to: "R&D", fields: [description] }
  - { shows: another forbidden character, from: "Campus services", to: "'<b>'", fields: [description] }
  - { shows: no node at all, from: "[alpha, beta]", to: "[]", fields: [nodes] }
  - { shows: three nodes, from: "[alpha, beta]", to: "[alpha, beta, gamma]", fields: [nodes] }
  - { shows: the same node twice, from: "[alpha, beta]", to: "[alpha, alpha]", fields: ["nodes[1]"] }
  - { shows: no list of nodes, from: "[alpha, beta]", to: "alpha", fields: [nodes, nodes] }
  - { shows: a node name with an underscore, from: "[alpha, beta]", to: "[alpha, be_ta]", fields: ["nodes[1]"] }
  - { shows: a node that is no member, from: "[alpha, beta]", to: "[alpha, omega]", fields: ["nodes[1]"] }
  - { shows: a witness as a node, from: "[alpha, beta]", to: "[alpha, witness]", fields: ["nodes[1]"] }
  - { shows: an unknown assignment, from: active-standby, to: active, fields: [assignment] }
  - { shows: balanced with one instance, from: active-standby, to: balanced, fields: [instances] }
  - { shows: an unknown profile, from: "timers: fast", to: "timers: slow", fields: [timers] }
  - { shows: an unknown timer, from: "timers: fast", to: "timers: { leese: 3s }", fields: [timers.leese] }
  - { shows: a timer without a unit, from: "timers: fast", to: "timers: { lease: 3 }", fields: [timers.lease] }
  - { shows: a timer finer than can be honoured, from: "timers: fast", to: "timers: { renew-every: 5ms }", fields: [timers.renew-every] }
  - { shows: a timer that all groups share, from: "timers: fast", to: "timers: { heartbeat-interval: 200ms }", fields: [timers.heartbeat-interval] }
  - { shows: timers that do not agree, from: "timers: fast", to: "timers: { lease: 2s, renew-every: 1s }", fields: [timers.renew-every] }
  - { shows: a factor that is no number, from: "timers: fast", to: "timers: { challenge-factor: x }", fields: [timers.challenge-factor] }
  - { shows: the policy to go on with a database that waits, from: "on-quorum-loss: stop", to: "on-quorum-loss: continue", fields: [on-quorum-loss] }
  - { shows: an unknown policy, from: "on-quorum-loss: stop", to: "on-quorum-loss: ask", fields: [on-quorum-loss] }
  - { shows: an unknown mode, from: "fallback: manual", to: "fallback: never", fields: [fallback] }
  - { shows: a flag in place of a mode, from: "fallback: manual", to: "fallback: false", fields: [fallback] }
  - { shows: an instance name with a dot, from: "- name: nms\n    home", to: "- name: n.ms\n    home", fields: ["instances[0].name"] }
  - { shows: a home that is not of the group, from: "home: alpha", to: "home: gamma", fields: ["instances[0].home"] }
  - { shows: a home that is the second node, from: "home: alpha", to: "home: beta", fields: ["instances[0].home"] }
  - { shows: an address without prefix, from: "10.77.0.100/24 dev", to: "10.77.0.100 dev", fields: ["instances[0].addresses[0]"] }
  - { shows: an interface of a node that is not of the group, from: "/24 dev eth0", to: "/24 dev eth0 on gamma", fields: ["instances[0].addresses[0]"] }
  - { shows: two interfaces of one node, from: "/24 dev eth0", to: "/24 dev eth0 on alpha, eth1 on alpha", fields: ["instances[0].addresses[0]"] }
  - { shows: an address whose rest the comma has cut off, from: '"10.77.0.100/24 dev eth0"', to: "10.77.0.100/24 dev eth0 on alpha, ens192 on beta", fields: ["instances[0].addresses[1]"] }
  - { shows: a prefix that is too long, from: "/24 dev", to: "/33 dev", fields: ["instances[0].addresses[0]"] }
  - { shows: a node's own address, from: "10.77.0.100/24", to: "10.77.0.2/24", fields: ["instances[0].addresses[0]"] }
  - { shows: a loopback address for real hosts, from: "10.77.0.100/24", to: "127.0.0.100/24", fields: ["instances[0].addresses[0]", "instances[0].addresses[0]"] }
  - { shows: the subnet's broadcast address, from: "10.77.0.100/24", to: "10.77.0.255/24", fields: ["instances[0].addresses[0]"] }
  - { shows: the subnet's own address, from: "10.77.0.100/24", to: "10.77.0.0/24", fields: ["instances[0].addresses[0]"] }
  - { shows: the same address twice, from: "fd00::100/64", to: "10.77.0.100/24", fields: ["instances[0].addresses[1]"] }
  - { shows: a moment that is none, from: "after-stop:", to: "at-night:", fields: ["instances[0].hooks.at-night"] }
  - { shows: a hook without a command, from: 'run: ["/etc/understudy/dns", remove]', to: "limit: 1s", fields: ["instances[0].hooks.after-stop.run"] }
  - { shows: a hook that a shell would have to find, from: '["/etc/understudy/dns", remove]', to: "[dns]", fields: ["instances[0].hooks.after-stop.run"] }
  - { shows: a hook that takes too long, from: "limit: 3s", to: "limit: 5m", fields: ["instances[0].hooks.before-start.limit"] }
  - { shows: a stop that depends on a hook, from: "remove] }", to: "remove], required: true }", fields: ["instances[0].hooks.after-stop.required"] }
  - { shows: a port that is none, from: "[5432, 8000]", to: "[0, 70000, web]", fields: ["instances[0].ports[0]", "instances[0].ports[1]", "instances[0].ports[2]"] }
  - { shows: a port twice, from: "[5432, 8000]", to: "[8000, 8000]", fields: ["instances[0].ports[1]"] }
  - { shows: a port that the members need, from: "[5432, 8000]", to: "[22001]", fields: ["instances[0].ports[0]"] }
  - { shows: ports that are no list, from: "[5432, 8000]", to: "8000", fields: ["instances[0].ports"] }
  - { shows: an interface name that is too long, from: "/24 dev eth0", to: "/24 dev eth0123456789abc", fields: ["instances[0].addresses[0]"] }
  - { shows: a kind that is not there, from: "kind: process", to: "kind: sistemd", fields: ["instances[0].services[0].kind"] }
  - { shows: a unit for a process, from: "critical: true", to: "unit: web.service", fields: ["instances[0].services[0].unit"] }
  - { shows: a command for a unit, from: "kind: process\n        start: [\"python3\", \"-m\", \"http.server\", 8000]\n        environment: { LANG: C, WORKERS: 2 }", to: "kind: systemd\n        unit: web.service\n        start: [x]", fields: ["instances[0].services[0].start"] }
  - { shows: a unit that is a timer, from: "kind: process\n        start: [\"python3\", \"-m\", \"http.server\", 8000]\n        environment: { LANG: C, WORKERS: 2 }", to: "kind: systemd\n        unit: web.timer", fields: ["instances[0].services[0].unit"] }
  - { shows: an agent without provider, from: "kind: process\n        start: [\"python3\", \"-m\", \"http.server\", 8000]\n        environment: { LANG: C, WORKERS: 2 }", to: "kind: ocf\n        agent: nginx", fields: ["instances[0].services[0].agent"] }
  - { shows: no agent, from: "kind: process\n        start: [\"python3\", \"-m\", \"http.server\", 8000]\n        environment: { LANG: C, WORKERS: 2 }", to: "kind: ocf", fields: ["instances[0].services[0].agent"] }
  - { shows: a parameter's name with a dash, from: "kind: process\n        start: [\"python3\", \"-m\", \"http.server\", 8000]\n        environment: { LANG: C, WORKERS: 2 }", to: "kind: ocf\n        agent: ocf:heartbeat:nginx\n        parameters: {a-b: 1}", fields: ["instances[0].services[0].parameters.a-b"] }
  - { shows: a service after one that is not there, from: "critical: true", to: "after: [database]", fields: ["instances[0].services[web].after"] }
  - { shows: services in a circle, from: "critical: true", to: "after: [link]", fields: ["instances[0].services"] }
  - { shows: a service after itself, from: "critical: true", to: "after: [web]", fields: ["instances[0].services"] }
  - { shows: a start mode that is not there, from: "critical: true", to: "mode: boot", fields: ["instances[0].services[0].mode"] }
  - { shows: a start mode for what is not started, from: "critical: false", to: "mode: manual", fields: ["instances[0].services[1].mode"] }
  - { shows: an interval that is too short, from: "critical: true", to: "interval: 1ms", fields: ["instances[0].services[0].interval"] }
  - { shows: a URL that is no JDBC, from: "{ tcp: \"[::1]:80\" }", to: "{ jdbc: { url: \"http://x/\" } }", fields: ["instances[0].services[1].probe.jdbc.url"] }
  - { shows: a password in a URL, from: "{ tcp: \"[::1]:80\" }", to: "{ jdbc: { url: \"jdbc:postgresql://x/y?password=z\" } }", fields: ["instances[0].services[1].probe.jdbc.url"] }
  - { shows: a volume that is no path, from: "{ tcp: \"[::1]:80\" }", to: "{ volume: ../data }", fields: ["instances[0].services[1].probe.volume"] }
  - { shows: a volume under a process, from: "{ http: \"http://127.0.0.1:8000/\" }", to: "{ volume: /srv }", fields: ["instances[0].services[0].probe"] }
  - { shows: thresholds out of order, from: "{ tcp: \"[::1]:80\" }", to: "{ volume: { directory: /srv, warning: 90 } }", fields: ["instances[0].services[1].probe.volume.warning"] }
  - { shows: a missing kind, from: "kind: process", to: "", fields: ["instances[0].services[0].kind"] }
  - { shows: a process without a command, from: "start: [\"python3\", \"-m\", \"http.server\", 8000]", to: "", fields: ["instances[0].services[0].start"] }
  - { shows: a command that is no list, from: "start: [\"python3\", \"-m\", \"http.server\", 8000]", to: "start: python3 -m http.server", fields: ["instances[0].services[0].start"] }
  - { shows: an empty command, from: "start: [\"python3\", \"-m\", \"http.server\", 8000]", to: "start: []", fields: ["instances[0].services[0].start"] }
  - { shows: a command with a map in it, from: "\"http.server\", 8000]", to: "{a: b}]", fields: ["instances[0].services[0].start[2]"] }
  - { shows: a variable's name with a dash, from: "LANG: C", to: "LANG-X: C", fields: ["instances[0].services[0].environment.LANG-X"] }
  - { shows: a probe of two forms, from: "{ http: \"http://127.0.0.1:8000/\" }", to: "{ http: \"http://127.0.0.1/\", tcp: \"a:1\" }", fields: ["instances[0].services[0].probe"] }
  - { shows: a probe of no form, from: "{ http: \"http://127.0.0.1:8000/\" }", to: "{ ping: \"127.0.0.1\" }", fields: ["instances[0].services[0].probe.ping"] }
  - { shows: an empty probe, from: "{ http: \"http://127.0.0.1:8000/\" }", to: "{}", fields: ["instances[0].services[0].probe"] }
  - { shows: a probe that is a text, from: "{ http: \"http://127.0.0.1:8000/\" }", to: "http", fields: ["instances[0].services[0].probe"] }
  - { shows: an address that is no URL, from: "http://127.0.0.1:8000/", to: "http://a b/", fields: ["instances[0].services[0].probe.http"] }
  - { shows: a URL of another scheme, from: "http://127.0.0.1:8000/", to: "ftp://127.0.0.1/", fields: ["instances[0].services[0].probe.http"] }
  - { shows: a port too high, from: "[::1]:80", to: "localhost:70000", fields: ["instances[0].services[1].probe.tcp"] }
  - { shows: IPv6 without brackets, from: "[::1]:80", to: "::1:80", fields: ["instances[0].services[1].probe.tcp"] }
  - { shows: a probe service without a probe, from: "probe: { tcp: \"[::1]:80\" }", to: "", fields: ["instances[0].services[1].probe"] }
  - { shows: a probe service that is to be started, from: "kind: probe", to: "kind: probe\n        start: [x]", fields: ["instances[0].services[1].start"] }
  - { shows: two services of one name, from: "name: link", to: "name: web", fields: ["instances[0].services[1].name"] }
  - { shows: a flag that is a text, from: "critical: true", to: "critical: 'sure'", fields: ["instances[0].services[0].critical"] }
  - { shows: a delay without a unit, from: "delay: 5s", to: "delay: 5", fields: ["instances[0].services[0].delay"] }
  - { shows: a delay longer than a day, from: "delay: 5s", to: "delay: 25h", fields: ["instances[0].services[0].delay"] }
  - { shows: restarts below zero, from: "restarts: 2", to: "restarts: -1", fields: ["instances[0].services[0].restarts"] }
  - { shows: half a restart, from: "restarts: 2", to: "restarts: 1.5", fields: ["instances[0].services[0].restarts"] }
  - { shows: an engine that is copied and not run, from: "engine: postgresql", to: "engine: h2", fields: ["instances[0].databases[0].engine"] }
  - { shows: a protection that is not there, from: "protection: synchronous", to: "protection: warm", fields: ["instances[0].databases[0].protection"] }
  - { shows: waiting for a standby that nothing waits for, from: "protection: synchronous", to: "protection: asynchronous", fields: ["instances[0].databases[0].withoutStandby"] }
  - { shows: an unknown policy, from: "withoutStandby: wait", to: "withoutStandby: pray", fields: ["instances[0].databases[0].withoutStandby"] }
  - { shows: port 0, from: "port: 5433", to: "port: 0", fields: ["instances[0].databases[0].port"] }
  - { shows: a port that the node uses, from: "port: 5433", to: "port: 22002", fields: ["instances[0].databases[0].port"] }
  - { shows: the engine's own database, from: "- name: nms\n        engine", to: "- name: postgres\n        engine", fields: ["instances[0].databases[0].name"] }
  - { shows: several problems at once, from: "delay: 5s\n        restarts: 2", to: "delay: x\n        restarts: y", fields: ["instances[0].services[0].delay", "instances[0].services[0].restarts"] }
