# A good instance with cold databases, and what is said when a piece of it ("from") is written
# otherwise ("to"). "fields" are the paths that must be named, all of them and no other, in this order.
base: |
  group: campus
  nodes: [alpha, beta]
  instances:
    - name: nms
      addresses: ["10.77.0.100/24 dev eth0"]
      databases:
        - name: config_db
          engine: postgresql
          protection: cold
          user: copier
          password-file: /etc/understudy/copier
          check: ["/etc/understudy/check", config]
        - name: live
          engine: postgresql
          port: 5433
        - name: ead
          engine: mariadb
          protection: cold
          host: localhost
          user: ead_user
          transfer: false
        - name: files
          engine: h2
          protection: cold
          directory: /srv/h2
        - name: own
          engine: understudy
          protection: cold
      copies:
        mode: standby
        schedule: 16:00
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
        key-file: /etc/understudy/copies.key
        late-after: 26h

cases:
  - { shows: a schedule that is none, from: "16:00", to: "25:00", fields: ["instances[0].copies.schedule"] }
  - { shows: a schedule that is a number, from: "16:00", to: "16", fields: ["instances[0].copies.schedule"] }
  - { shows: a day that no month has, from: "16:00", to: "0 3 30 feb *", fields: ["instances[0].copies.schedule"] }
  - { shows: an unknown mode, from: "mode: standby", to: "mode: mirror", fields: ["instances[0].copies.mode"] }
  - { shows: a time zone that is none, from: "Europe/Berlin", to: "Berlin", fields: ["instances[0].copies.zone"] }
  - { shows: a flag that is none, from: "make-up: false", to: "make-up: never", fields: ["instances[0].copies.make-up"] }
  - { shows: an unknown way to restore, from: "restore: manual", to: "restore: at-night", fields: ["instances[0].copies.restore"] }
  - { shows: one path for both, from: "/srv/in", to: "/srv/./out/", fields: ["instances[0].copies.restore-path"] }
  - { shows: a path in the other, from: "/srv/in", to: "/srv/out/in", fields: ["instances[0].copies.restore-path"] }
  - { shows: a path that climbs, from: "/srv/in", to: "../in", fields: ["instances[0].copies.restore-path"] }
  - { shows: no generation at all, from: "keep: 3", to: "keep: 0", fields: ["instances[0].copies.keep"] }
  - { shows: too many generations, from: "keep: 3", to: "keep: 1001", fields: ["instances[0].copies.keep"] }
  - { shows: an age without unit, from: "14d", to: "14", fields: ["instances[0].copies.keep-for"] }
  - { shows: a size without unit, from: "200G", to: "'200'", fields: ["instances[0].copies.keep-space"] }
  - { shows: no room at all, from: "200G", to: "0G", fields: ["instances[0].copies.keep-space"] }
  - { shows: too much at a time, from: "parallel: 4", to: "parallel: 17", fields: ["instances[0].copies.parallel"] }
  - { shows: no bandwidth, from: "bandwidth: 50", to: "bandwidth: 0", fields: ["instances[0].copies.bandwidth"] }
  - { shows: a key beside nothing, from: "/etc/understudy/copies.key", to: "copies.key", fields: ["instances[0].copies.key-file"] }
  - { shows: an alarm while the copy is made, from: "late-after: 26h", to: "late-after: 1m", fields: ["instances[0].copies.late-after"] }
  - { shows: a key that is not known, from: "late-after:", to: "late:", fields: ["instances[0].copies.late"] }
  - { shows: a cold database that waits for its standby, from: "directory: /srv/h2", to: "directory: /srv/h2\n        withoutStandby: wait", fields: ["instances[0].databases[3].withoutStandby"] }
  - { shows: no user, from: "user: copier", to: "", fields: ["instances[0].databases[0].user"] }
  - { shows: a user that reads like an option, from: "user: copier", to: "user: --file=x", fields: ["instances[0].databases[0].user"] }
  - { shows: a password beside nothing, from: "password-file: /etc/understudy/copier", to: "password-file: copier", fields: ["instances[0].databases[0].password-file"] }
  - { shows: a password in the file, from: "password-file: /etc/understudy/copier", to: "password: secret", fields: ["instances[0].databases[0].password"] }
  - { shows: a check without a command, from: '["/etc/understudy/check", config]', to: "[]", fields: ["instances[0].databases[0].check"] }
  - { shows: a host that reads like an option, from: "host: localhost", to: "host: -x", fields: ["instances[0].databases[2].host"] }
  - { shows: a host that is one node for both, from: "host: localhost", to: "host: 10.77.0.2", fields: ["instances[0].databases[2].host"] }
  - { shows: a host that moves with the instance, from: "host: localhost", to: "host: 10.77.0.100", fields: ["instances[0].databases[2].host"] }
  - { shows: port 0, from: "host: localhost", to: "port: 0", fields: ["instances[0].databases[2].port"] }
  - { shows: no directory, from: "directory: /srv/h2", to: "", fields: ["instances[0].databases[3].directory"] }
  - { shows: a directory that leads out of the data directory, from: "directory: /srv/h2", to: "directory: ../h2", fields: ["instances[0].databases[3].directory"] }
  - { shows: a file with a port, from: "directory: /srv/h2", to: "directory: /srv/h2\n        port: 9092", fields: ["instances[0].databases[3].port"] }
  - { shows: a file with a host, from: "directory: /srv/h2", to: "host: localhost", fields: ["instances[0].databases[3].host", "instances[0].databases[3].directory"] }
  - { shows: a server with a directory, from: "host: localhost", to: "directory: /srv/x", fields: ["instances[0].databases[2].directory"] }
  - { shows: Understudy's own with a place, from: "engine: understudy", to: "engine: understudy\n        host: h\n        port: 1\n        user: u\n        password-file: /p", fields: ["instances[0].databases[4].host", "instances[0].databases[4].port", "instances[0].databases[4].user", "instances[0].databases[4].password-file"] }
  - { shows: a name twice, from: "name: ead", to: "name: live", fields: ["instances[0].databases[2].name"] }
  - { shows: the engine's own database, from: "name: ead", to: "name: mysql", fields: ["instances[0].databases[2].name"] }
  - { shows: a name that a restore makes, from: "name: ead", to: "name: config_db_previous", fields: ["instances[0].databases[2].name"] }
  - { shows: a name that PostgreSQL could not lengthen, from: "name: config_db", to: "name: a23456789012345678901234567890123456789012345678901234x", fields: ["instances[0].databases[0].name"] }
  - { shows: a name that MariaDB could not lengthen, from: "name: ead", to: "name: a234567890123456789012345678901234567890123456789012345x", fields: ["instances[0].databases[2].name"] }
  - { shows: a port of a live database that the node uses, from: "port: 5433", to: "port: 22002", fields: ["instances[0].databases[1].port"] }
