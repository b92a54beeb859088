# BIND with its zones, journals and DNSSEC keys.
packages: [bind9]
databases: []
files:
  - path: /etc/bind
  - path: /var/lib/bind
  - path: /var/cache/bind
services:
  - { name: named, kind: systemd, unit: named.service, probe: { udp: "127.0.0.1:53", preset: dns } }
