# Debian's Kea DHCPv4 server. A lease database is found by its connections.
packages: [kea-dhcp4-server]
databases: []
files:
  - path: /etc/kea
  - path: /var/lib/kea
services:
  - { name: dhcp4, kind: systemd, unit: kea-dhcp4-server.service }
  - { name: dhcp6, kind: systemd, unit: kea-dhcp6-server.service, critical: false }
  - { name: ddns, kind: systemd, unit: kea-dhcp-ddns-server.service, critical: false }
