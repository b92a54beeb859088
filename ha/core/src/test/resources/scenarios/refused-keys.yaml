# What is said when a key of every-key.yaml ("at") has another value; without "write" it is left out.
- at: 0.group
  write: a b
  says:
    - "[0].group is 'a b': use letters, digits, _ and -, at most 128 characters"
- at: 0.group
  says:
    - "[0].group is missing: add a line group: campus"
- at: 0.description
  write: R&D
  says:
    - "[0].description has a '&': use none of \" % & / < > and no line breaks"
- at: 0.nodes
  write: []
  says:
    - "[0].nodes names 0 nodes: name two, the home node first, or one standalone node"
    - "[0].instances[0].addresses[1] names an interface of alpha, which is not a node of the group: name an interface of [], or none"
    - "[0].instances[0].addresses[1] names an interface of beta, which is not a node of the group: name an interface of [], or none"
- at: 0.nodes
  write: [alpha, al_pha]
  says:
    - "[0].nodes[1] is 'al_pha': write al-pha: node names, like host names, cannot contain underscores"
    - "[0].instances[0].addresses[1] names an interface of alpha, which is not a node of the group: name an interface of [], or none"
    - "[0].instances[0].addresses[1] names an interface of beta, which is not a node of the group: name an interface of [], or none"
- at: 0.assignment
  write: left
  says:
    - "[0].assignment is 'left', which is unknown: write one of active-standby, balanced, none"
    - "[0].instances[1].home is 'beta', the second node of the group: write nodes: [beta, alpha], home first"
- at: 0.timers
  write: slow
  says:
    - "[0].timers is 'slow': write fast, rapid, wan, classic, or a map of single values: lease, renew-every, lease-margin, manager-timeout, freeze-limit, relax-after, replication-timeout, service-delay, probe-interval, probe-limit, start-limit, stop-limit, hand-over-limit, failed-retry, fallback-healthy, relogin-least, relogin-most"
- at: 0.timers.lease
  write: 1ms
  says:
    - "[0].timers.lease is 1ms: choose from 300ms to 10m"
- at: 0.timers.challenge-factor
  write: x
  says:
    - "[0].timers.challenge-factor is 'x': write a number like 1.5"
- at: 0.failover
  write: by-hand
  says:
    - "[0].failover is 'by-hand', which is unknown: write one of automatic, manual"
- at: 0.fallback
  write: true
  says:
    - "[0].fallback is 'true', which is unknown: write one of automatic, manual"
- at: 0.on-quorum-loss
  write: ask
  says:
    - "[0].on-quorum-loss is 'ask', which is unknown: write one of stop, continue"
- at: 0.instances.0.name
  write: a b
  says:
    - "[0].instances[0].name is 'a b': use letters, digits, _ and -, at most 128 characters"
- at: 0.instances.0.name
  says:
    - "[0].instances[0].name is missing: add a line name: nms"
- at: 0.instances.0.home
  write: gamma
  says:
    - "[0].instances[0].home is 'gamma', which is not a node of the group: write alpha or beta"
- at: 0.instances.0.home
  write: beta
  says:
    - "[0].instances[1].home is 'beta', the same as for all other instances: make each node the home node of an instance, or write assignment: none"
- at: 0.instances.0.addresses
  write: [here]
  says:
    - "[0].instances[0].addresses[0] is 'here': write ADDRESS/PREFIX, like 10.77.0.100/24: it is assigned to the interface in that subnet. Or name the interface: \"10.77.0.100/24 dev eth0\", or \"10.77.0.100/24 dev eth0 on alpha, ens192 on beta\""
- at: 0.instances.0.ports
  write: [0]
  says:
    - "[0].instances[0].ports[0] is '0': write a whole number from 1 to 65535"
- at: 0.instances.0.services.0.name
  write: a b
  says:
    - "[0].instances[0].services[0].name is 'a b': use letters, digits, _ and -, at most 128 characters"
- at: 0.instances.0.services.0.name
  says:
    - "[0].instances[0].services[0].name is missing: add a line name: web"
- at: 0.instances.0.services.0.kind
  says:
    - "[0].instances[0].services[0].kind is missing: add a line kind: one of process, systemd, ocf, probe, users, container"
- at: 0.instances.0.services.0.kind
  write: docker
  says:
    - "[0].instances[0].services[0].kind is 'docker', which is unknown: write one of process, systemd, ocf, probe, users, container"
- at: 0.instances.0.services.6.image
  says:
    - "[0].instances[0].services[6].image is missing: write the name of an image, like registry.example.org/nms:4.2"
- at: 0.instances.0.services.6.image
  write: --privileged
  says:
    - "[0].instances[0].services[6].image is '--privileged': write the name of an image, like registry.example.org/nms:4.2"
- at: 0.instances.0.services.6.image
  write: nms：1
  says:
    - "[0].instances[0].services[6].image is 'nms：1': write the name of an image, like registry.example.org/nms:4.2; '：' is a different character from ':': use the latter"
- at: 0.instances.0.services.6.volumes
  write: ["data:/data", "/srv/../etc:/data", "/srv:/data:shared", "/a:/data", "/b:/data/"]
  says:
    - "[0].instances[0].services[6].volumes[0] is 'data:/data': write two absolute paths, like /srv/nms:/data or /srv/nms:/data:ro; named volumes cannot be replicated"
    - "[0].instances[0].services[6].volumes[1] is '/srv/../etc:/data': write two absolute paths, like /srv/nms:/data or /srv/nms:/data:ro; named volumes cannot be replicated"
    - "[0].instances[0].services[6].volumes[2] is '/srv:/data:shared': write two absolute paths, like /srv/nms:/data or /srv/nms:/data:ro; named volumes cannot be replicated"
    - "[0].instances[0].services[6].volumes[4] is '/b:/data/': mount only one volume at each path in the container"
- at: 0.instances.0.services.6.options
  write: [--restart=always, "-p 80:80", "--memory 2g"]
  says:
    - "[0].instances[0].services[6].options[0] is '--restart=always': remove it: a restart policy would start the container without a lease, for example at boot. Understudy restarts it on the active node"
    - "[0].instances[0].services[6].options[1] is '-p 80:80': remove it: the container uses the host's network, so clients reach its ports directly"
    - "[0].instances[0].services[6].options[2] is '--memory 2g': write --memory=VALUE"
- at: 0.instances.0.services.6.options
  write: [--cgroup-parent=/]
  says:
    - "[0].instances[0].services[6].options[0] is '--cgroup-parent=/': remove it; the supported options are --init, --read-only and, as OPTION=VALUE, --add-host, --cap-add, --cap-drop, --cpu-shares, --cpus, --cpuset-cpus, --device, --dns, --dns-search, --entrypoint, --group-add, --hostname, --label, --memory, --memory-reservation, --memory-swap, --pids-limit, --security-opt, --shm-size, --stop-signal, --tmpfs, --ulimit, --workdir"
- at: 0.instances.0.services.6.environment
  write: { KEY: "a\nb" }
  says:
    - "[0].instances[0].services[6].environment.KEY has more than one line: put the value into a file, and mount that as a volume"
- at: 0.instances.0.services.0.image
  write: nms
  says:
    - "[0].instances[0].services[0].image does not apply to kind: process: remove it, or write kind: container"
- at: 0.instances.0.services.2.unit
  write: web
  says:
    - "[0].instances[0].services[2].unit is 'web': write NAME.service; a timer belongs under 'jobs:'"
- at: 0.instances.0.services.2.unit
  says:
    - "[0].instances[0].services[2].unit is missing: write the unit, like nginx.service"
- at: 0.instances.0.services.3.agent
  write: nginx
  says:
    - "[0].instances[0].services[3].agent is 'nginx': write ocf:PROVIDER:TYPE, like ocf:heartbeat:nginx"
- at: 0.instances.0.services.3.agent
  says:
    - "[0].instances[0].services[3].agent is missing: write the agent, like ocf:heartbeat:nginx"
- at: 0.instances.0.services.3.parameters
  write: {a-b: 1}
  says:
    - "[0].instances[0].services[3].parameters.a-b is not a valid variable name: use letters, digits and _, not starting with a digit"
- at: 0.instances.0.services.0.start
  write: run
  says:
    - "[0].instances[0].services[0].start is 'run': write a list, also for a single element"
- at: 0.instances.0.services.0.start
  write: []
  says:
    - "[0].instances[0].services[0].start is an empty list: write the program and its arguments"
- at: 0.instances.0.services.0.start
  write: [' ']
  says:
    - "[0].instances[0].services[0].start[0] is blank: write the program to run"
- at: 0.instances.0.services.0.start
  says:
    - "[0].instances[0].services[0].start is missing: write the command as a list, like [\"nginx\"]"
- at: 0.instances.0.services.0.stop
  write: []
  says:
    - "[0].instances[0].services[0].stop is an empty list: write the program and its arguments"
- at: 0.instances.0.services.0.environment
  write: {a-b: 1}
  says:
    - "[0].instances[0].services[0].environment.a-b is not a valid variable name: use letters, digits and _, not starting with a digit"
- at: 0.instances.0.services.0.environment
  write: x
  says:
    - "[0].instances[0].services[0].environment is 'x': write keys and values below it"
- at: 0.instances.0.services.0.environment
  write: {a: [b]}
  says:
    - "[0].instances[0].services[0].environment.a is a list: write a string"
- at: 0.instances.0.services.0.probe
  write: {}
  says:
    - "[0].instances[0].services[0].probe has 0 keys: write one of {tcp: \"HOST:PORT\"}, {http: URL}, {command: [PROGRAM, ...]}, {jdbc: {url: URL}} or {volume: DIRECTORY}"
- at: 0.instances.0.services.0.probe
  write: ask
  says:
    - "[0].instances[0].services[0].probe is 'ask': write one of {tcp: \"HOST:PORT\"}, {http: URL}, {command: [PROGRAM, ...]}, {jdbc: {url: URL}} or {volume: DIRECTORY}"
- at: 0.instances.0.services.0.probe
  write: {volume: /srv}
  says:
    - "[0].instances[0].services[0].probe is a volume, which is always monitored on both nodes: write a service of kind: probe for it"
- at: 0.instances.0.services.1.probe
  says:
    - "[0].instances[0].services[1].probe is missing: write what to monitor, {tcp: \"HOST:PORT\"}, {http: URL}, {command: [PROGRAM, ...]}, {jdbc: {url: URL}} or {volume: DIRECTORY}"
- at: 0.instances.0.services.0.probe.command
  write: []
  says:
    - "[0].instances[0].services[0].probe.command is an empty list: write the program and its arguments"
- at: 0.instances.0.services.3.probe.tcp
  write: here
  says:
    - "[0].instances[0].services[3].probe.tcp is 'here': write HOST:PORT, IPv6 as [ADDRESS]:PORT"
- at: 0.instances.0.services.2.probe.http
  write: https://x/
  says:
    - "[0].instances[0].services[2].probe.http is 'https://x/': write http://HOST:PORT/PATH; for anything else use a command"
- at: 0.instances.0.services.2.probe.http
  write: http://a b/
  says:
    - "[0].instances[0].services[2].probe.http is 'http://a b/': Illegal character in authority: write http://HOST:PORT/PATH"
- at: 0.instances.0.services.4.probe.jdbc.url
  says:
    - "[0].instances[0].services[4].probe.jdbc.url is missing: add a line url: \"jdbc:postgresql://127.0.0.1/nms\""
- at: 0.instances.0.services.4.probe.jdbc.url
  write: h2
  says:
    - "[0].instances[0].services[4].probe.jdbc.url is 'h2': write jdbc:KIND:..."
- at: 0.instances.0.services.4.probe.jdbc.url
  write: jdbc:h2:x;user=y
  says:
    - "[0].instances[0].services[4].probe.jdbc.url contains a user name or password, which all users could read: write user: and password-file: instead"
- at: 0.instances.0.services.4.probe.jdbc.user
  write: []
  says:
    - "[0].instances[0].services[4].probe.jdbc.user is a list: write a string, in quotation marks if necessary"
- at: 0.instances.0.services.4.probe.jdbc.password-file
  write: p
  says:
    - "[0].instances[0].services[4].probe.jdbc.password-file is 'p': write an absolute path"
- at: 0.instances.0.services.4.probe.jdbc.query
  write: [1]
  says:
    - "[0].instances[0].services[4].probe.jdbc.query is a list: write a string, in quotation marks if necessary"
- at: 0.instances.0.services.1.probe.volume.directory
  says:
    - "[0].instances[0].services[1].probe.volume.directory is missing: add a line directory: /srv/data"
- at: 0.instances.0.services.1.probe.volume.directory
  write: ../x
  says:
    - "[0].instances[0].services[1].probe.volume.directory is '../x': write an absolute path, or one relative to the data directory without .."
- at: 0.instances.0.services.1.probe.volume.warning
  write: 0
  says:
    - "[0].instances[0].services[1].probe.volume.warning is '0': write a whole number from 1 to 100"
    - "[0].instances[0].services[1].probe.volume.warning the thresholds are 75, 60 and 70: write them in ascending order: warning, serious, critical"
- at: 0.instances.0.services.1.probe.volume.serious
  write: 101
  says:
    - "[0].instances[0].services[1].probe.volume.serious is '101': write a whole number from 1 to 100"
    - "[0].instances[0].services[1].probe.volume.warning the thresholds are 50, 85 and 70: write them in ascending order: warning, serious, critical"
- at: 0.instances.0.services.1.probe.volume.critical
  write: 101
  says:
    - "[0].instances[0].services[1].probe.volume.critical is '101': write a whole number from 1 to 100"
- at: 0.instances.0.services.1.probe.volume.critical
  write: 10
  says:
    - "[0].instances[0].services[1].probe.volume.warning the thresholds are 50, 60 and 10: write them in ascending order: warning, serious, critical"
- at: 0.instances.0.services.0.critical
  write: maybe
  says:
    - "[0].instances[0].services[0].critical is 'maybe': write true or false"
- at: 0.instances.0.services.0.delay
  write: 25h
  says:
    - "[0].instances[0].services[0].delay is 25h: choose from 0s to 24h"
- at: 0.instances.0.services.0.delay
  write: soon
  says:
    - "[0].instances[0].services[0].delay is 'soon': write a number and ms, s, m, h or d, like 300ms, 5s, 2m or 14d"
- at: 0.instances.0.services.0.interval
  write: 99ms
  says:
    - "[0].instances[0].services[0].interval is 99ms: choose from 100ms to 10m"
- at: 0.instances.0.services.0.interval
  write: 11m
  says:
    - "[0].instances[0].services[0].interval is 11m: choose from 100ms to 10m"
- at: 0.instances.0.services.0.restarts
  write: 101
  says:
    - "[0].instances[0].services[0].restarts is '101': write a whole number from 0 to 100"
- at: 0.instances.0.services.0.restarts
  write: -1
  says:
    - "[0].instances[0].services[0].restarts is '-1': write a whole number from 0 to 100"
- at: 0.instances.0.services.1.restarts
  write: 1
  says:
    - "[0].instances[0].services[1].restarts does not apply to kind: probe: remove it, or write kind: one of process, systemd, ocf, users, container"
- at: 0.instances.0.services.0.unit
  write: web.service
  says:
    - "[0].instances[0].services[0].unit does not apply to kind: process: remove it, or write kind: systemd"
- at: 0.instances.0.services.0.after
  write: [none]
  says:
    - "[0].instances[0].services[web].after names 'none', which is not a service of the instance: write names of services in [disk, unit, agent, web, query, box, radius]"
- at: 0.instances.0.services.0.after
  write: [web]
  says:
    - "[0].instances[0].services have a circular dependency: web after web: remove one of these 'after' keys, or write after: [] (by default a service starts after the previous one)"
- at: 0.instances.0.services.0.mode
  write: boot
  says:
    - "[0].instances[0].services[0].mode is 'boot', which is unknown: write one of automatic, manual"
- at: 0.instances.0.services.0.manualStop
  write: go
  says:
    - "[0].instances[0].services[0].manualStop is 'go', which is unknown: write one of stay, move"
- at: 0.instances.0.services.0.dealy
  write: 5s
  says:
    - "[0].instances[0].services[0].dealy is an unknown key: remove it (known: name, kind, unit, agent, parameters, start, stop, runtime, image, command, user, volumes, environment-file, options, environment, probe, runs, critical, delay, interval, restarts, after, mode, manualStop)"
- at: 0.instances.0.hooks.at-night
  write: {run: [/x]}
  says:
    - "[0].instances[0].hooks.at-night is an unknown key: remove it (known: before-start, after-start, after-resume, before-stop, after-stop)"
- at: 0.instances.0.hooks.after-stop.run
  says:
    - "[0].instances[0].hooks.after-stop.run is missing: write the command as a list, like [\"/etc/dns-update\"]"
- at: 0.instances.0.hooks.after-stop.run
  write: [dns]
  says:
    - "[0].instances[0].hooks.after-stop.run begins with 'dns': write the program's absolute path: it is run without a shell"
- at: 0.instances.0.hooks.after-stop.limit
  write: 99ms
  says:
    - "[0].instances[0].hooks.after-stop.limit is 99ms: choose from 100ms to 1m"
- at: 0.instances.0.hooks.after-stop.limit
  write: 61s
  says:
    - "[0].instances[0].hooks.after-stop.limit is 61s: choose from 100ms to 1m"
- at: 0.instances.0.hooks.after-stop.required
  write: true
  says:
    - "[0].instances[0].hooks.after-stop.required is true for after-stop: remove it: only before-start can block an instance on a node, and no hook can block a stop"
- at: 0.instances.0.databases.0.name
  write: 9
  says:
    - "[0].instances[0].databases[0].name is '9': use letters, digits, _ and -, starting with a letter, at most 63 characters"
- at: 0.instances.0.databases.0.name
  write: a b
  says:
    - "[0].instances[0].databases[0].name is 'a b': use letters, digits, _ and -, starting with a letter, at most 63 characters"
- at: 0.instances.0.databases.0.name
  write: one
  says:
    - "[0].instances[0].databases[1].name is 'one', a duplicate: give each database a unique name"
- at: 0.instances.0.databases.0.name
  write: postgres
  says:
    - "[0].instances[0].databases[0].name is 'postgres', which is reserved by the database engine: choose another"
- at: 0.instances.0.databases.0.engine
  says:
    - "[0].instances[0].databases[0].engine is missing: add a line engine: one of postgresql, mariadb, mysql, h2, command, understudy"
- at: 0.instances.0.databases.0.engine
  write: oracle
  says:
    - "[0].instances[0].databases[0].engine is 'oracle', which is unknown: write one of postgresql, mariadb, mysql, h2, command, understudy"
- at: 0.instances.0.databases.0.engine
  write: h2
  says:
    - "[0].instances[0].databases[0].engine is 'h2', which Understudy backs up but does not run: write protection: cold, or engine: postgresql"
- at: 0.instances.0.databases.0.protection
  write: warm
  says:
    - "[0].instances[0].databases[0].protection is 'warm', which is unknown: write one of synchronous, asynchronous, none, cold"
- at: 0.instances.0.databases.0.withoutStandby
  write: pray
  says:
    - "[0].instances[0].databases[0].withoutStandby is 'pray', which is unknown: write one of wait, continue"
- at: 0.instances.0.databases.1.withoutStandby
  write: wait
  says:
    - "[0].instances[0].databases[1].withoutStandby does not apply with protection: none: remove it: only a synchronous database ever waits for its standby"
- at: 0.instances.0.databases.0.port
  write: 0
  says:
    - "[0].instances[0].databases[0].port is '0': write a whole number from 1 to 65535"
- at: 0.instances.0.databases.0.port
  write: 65536
  says:
    - "[0].instances[0].databases[0].port is '65536': write a whole number from 1 to 65535"
- at: 0.instances.0.databases.0.settings
  write: {fsync: off}
  says:
    - "[0].instances[0].databases[0].settings.fsync is not a setting that a group file can set: remove it: it is misspelt, is managed by Understudy, or is host-specific and belongs in local.conf"
- at: 0.instances.0.databases.0.copies
  write: x
  says:
    - "[0].instances[0].databases[0].copies is 'x': write true or false"
- at: 0.instances.0.databases.2.name
  write: -x
  says:
    - "[0].instances[0].databases[2].name is '-x': use letters and digits of any script, inner spaces, and any of _ - . $ # @ + ~ ( ); do not start with - or a dot"
- at: 0.instances.0.databases.2.name
  write: x_drill
  says:
    - "[0].instances[0].databases[2].name is 'x_drill', and restores use names with _drill: choose another"
- at: 0.instances.0.databases.2.name
  write: mysql
  says:
    - "[0].instances[0].databases[2].name is 'mysql', which is reserved by the database engine: choose another"
- at: 0.instances.0.databases.2.engine
  says:
    - "[0].instances[0].databases[2].engine is missing: add a line engine: one of postgresql, mariadb, mysql, h2, command, understudy"
- at: 0.instances.0.databases.2.host
  write: -x
  says:
    - "[0].instances[0].databases[2].host is '-x': write a name or an address, or remove it"
- at: 0.instances.0.databases.2.host
  write: 10.77.0.100
  says:
    - "[0].instances[0].databases[2].host is '10.77.0.100', which is the same database server for every node: a standby would restore over the live database: write 127.0.0.1, or another location that is local to each node"
- at: 0.instances.0.databases.2.directory
  write: /x
  says:
    - "[0].instances[0].databases[2].directory does not apply with engine: mariadb: remove it"
- at: 0.instances.0.databases.2.port
  write: 0
  says:
    - "[0].instances[0].databases[2].port is '0': write a whole number from 1 to 65535"
- at: 0.instances.0.databases.2.user
  says:
    - "[0].instances[0].databases[2].user is missing: add a line user: copier"
- at: 0.instances.0.databases.2.user
  write: -x
  says:
    - "[0].instances[0].databases[2].user is '-x': write at most 63 characters, not starting with a space or -"
- at: 0.instances.0.databases.2.password-file
  write: p
  says:
    - "[0].instances[0].databases[2].password-file is 'p': write an absolute path"
- at: 0.instances.0.databases.2.backup
  write: 1
  says:
    - "[0].instances[0].databases[2].backup is '1': write true or false"
- at: 0.instances.0.databases.2.transfer
  write: 1
  says:
    - "[0].instances[0].databases[2].transfer is '1': write true or false"
- at: 0.instances.0.databases.2.restore
  write: 1
  says:
    - "[0].instances[0].databases[2].restore is '1': write true or false"
- at: 0.instances.0.databases.2.check
  write: []
  says:
    - "[0].instances[0].databases[2].check is an empty list: write the program and its arguments"
- at: 0.instances.0.databases.2.withoutStandby
  write: wait
  says:
    - "[0].instances[0].databases[2].withoutStandby does not apply with protection: cold: remove it"
- at: 0.instances.0.databases.3.host
  write: x
  says:
    - "[0].instances[0].databases[3].host does not apply with engine: h2: remove it"
- at: 0.instances.0.databases.3.directory
  says:
    - "[0].instances[0].databases[3].directory is missing: add a line directory: /srv/data"
- at: 0.instances.0.databases.3.directory
  write: ../x
  says:
    - "[0].instances[0].databases[3].directory is '../x': write an absolute path, or one relative to the data directory without .."
- at: 0.instances.0.databases.3.port
  write: 1
  says:
    - "[0].instances[0].databases[3].port does not apply with engine: h2: remove it"
- at: 0.instances.0.copies
  write: x
  says:
    - "[0].instances[0].copies is 'x': write keys and values below it"
- at: 0.instances.0.copies.mode
  write: mirror
  says:
    - "[0].instances[0].copies.mode is 'mirror', which is unknown: write one of standby, single, off"
- at: 0.instances.0.copies.schedule
  write: 25:00
  says:
    - "[0].instances[0].copies.schedule '25:00' is not a time of day: write 00:00 to 23:59"
- at: 0.instances.0.copies.schedule
  write: 300
  says:
    - "[0].instances[0].copies.schedule '300' is a number, not a time of day: write \"3:00\", with the quotation marks"
- at: 0.instances.0.copies.zone
  write: Seoul
  says:
    - "[0].instances[0].copies.zone is 'Seoul', which is not a time zone: write Asia/Seoul"
- at: 0.instances.0.copies.make-up
  write: x
  says:
    - "[0].instances[0].copies.make-up is 'x': write true or false"
- at: 0.instances.0.copies.restore
  write: x
  says:
    - "[0].instances[0].copies.restore is 'x', which is unknown: write one of automatic, manual"
- at: 0.instances.0.copies.backup-path
  write: ../x
  says:
    - "[0].instances[0].copies.backup-path is '../x': write an absolute path, or one relative to the data directory without .."
- at: 0.instances.0.copies.restore-path
  write: /srv/out/x
  says:
    - "[0].instances[0].copies.restore-path is '/srv/out/x', and backup-path is '/srv/out': write two directories that do not contain each other"
- at: 0.instances.0.copies.keep
  write: 0
  says:
    - "[0].instances[0].copies.keep is '0': write a whole number from 1 to 1000"
- at: 0.instances.0.copies.keep
  write: 1001
  says:
    - "[0].instances[0].copies.keep is '1001': write a whole number from 1 to 1000"
- at: 0.instances.0.copies.keep-for
  write: 59m
  says:
    - "[0].instances[0].copies.keep-for is 59m: choose from 1h to 3650d"
- at: 0.instances.0.copies.keep-for
  write: 3651d
  says:
    - "[0].instances[0].copies.keep-for is 3651d: choose from 1h to 3650d"
- at: 0.instances.0.copies.keep-space
  write: 200
  says:
    - "[0].instances[0].copies.keep-space is '200': write a whole number and M, G or T, like 500M or 200G"
- at: 0.instances.0.copies.keep-space
  write: 0G
  says:
    - "[0].instances[0].copies.keep-space is '0G': write a whole number and M, G or T, like 500M or 200G"
- at: 0.instances.0.copies.parallel
  write: 0
  says:
    - "[0].instances[0].copies.parallel is '0': write a whole number from 1 to 16"
- at: 0.instances.0.copies.parallel
  write: 17
  says:
    - "[0].instances[0].copies.parallel is '17': write a whole number from 1 to 16"
- at: 0.instances.0.copies.bandwidth
  write: 0
  says:
    - "[0].instances[0].copies.bandwidth is '0': write a whole number from 1 to 100000"
- at: 0.instances.0.copies.bandwidth
  write: 100001
  says:
    - "[0].instances[0].copies.bandwidth is '100001': write a whole number from 1 to 100000"
- at: 0.instances.0.copies.key-file
  write: key
  says:
    - "[0].instances[0].copies.key-file is 'key': write an absolute path"
- at: 0.instances.0.copies.late-after
  write: 9m
  says:
    - "[0].instances[0].copies.late-after is 9m: choose from 10m to 3650d"
- at: 0.instances.0.copies.late-after
  write: 3651d
  says:
    - "[0].instances[0].copies.late-after is 3651d: choose from 10m to 3650d"
- at: 1.instances.0.copies
  write: {keep: 3}
  says:
    - "[1].instances[0].copies has no database to back up: set protection: cold or copies: true on a database, or remove it"
- at: 0.instances.0.services.5.critical
  write: true
  says:
    - "[0].instances[0].services[5].critical is true for a service that runs on both nodes: remove it"
- at: 0.instances.0.services.5.after
  write: []
  says:
    - "[0].instances[0].services[5].after does not apply with runs: both: remove it"
- at: 0.instances.0.services.2.runs
  write: both
  says:
    - "[0].instances[0].services[2].runs is both for kind: systemd: write active"
    - "[0].instances[0].services[2].critical is true for a service that runs on both nodes: remove it"
