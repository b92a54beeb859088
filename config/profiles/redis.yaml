# Redis with its append-only file.
packages: [redis-server]
databases: []
requires:
  # By default, Redis saves as seldom as once an hour. Editing the file instead would start it empty.
  - in: /etc/redis
    setting: appendonly
    value: "yes"
    fix: (sed -n 's/^requirepass /auth /p' /etc/redis/redis.conf; echo config set appendonly yes; echo config rewrite) | redis-cli
files:
  - path: /etc/redis
  - path: /var/lib/redis
services:
  - { name: redis, kind: systemd, unit: redis-server.service, probe: { tcp: "127.0.0.1:6379", preset: redis } }
