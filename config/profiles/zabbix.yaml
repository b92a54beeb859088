# The Zabbix server. Its database server is found by its connections.
files:
  - path: /etc/zabbix/zabbix_server.conf
  - path: /etc/zabbix/zabbix_server.conf.d
compare: [/etc/zabbix/alert.d, /etc/zabbix/zabbix.conf.php, /usr/lib/zabbix]
services:
  - name: zabbix-server
    kind: systemd
    unit: zabbix-server.service
    probe: { tcp: "127.0.0.1:10051" }
