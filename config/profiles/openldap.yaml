# OpenLDAP with its configuration database and its directory.
packages: [slapd]
databases: []
files:
  - path: /etc/ldap
  - path: /etc/default/slapd
  - { path: /var/lib/ldap, exclude: [lock.mdb] }
services:
  - { name: slapd, kind: systemd, unit: slapd.service, probe: { tcp: "127.0.0.1:389", preset: ldap } }
