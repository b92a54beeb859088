# The OpenVPN servers that run, with their keys. OpenVPN answers nobody without a key, so there is no probe.
packages: [openvpn]
databases: []
files:
  - path: /etc/openvpn
services:
  - { name: server, kind: systemd, unit: "openvpn-server@*.service" }
  - { name: openvpn, kind: systemd, unit: "openvpn@*.service" }
