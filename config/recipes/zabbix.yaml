# The Zabbix server with the host's MariaDB; see docs/operate/adopt-database.md.
# Change the names and the address, then: understudy config apply -f zabbix.yaml
group: campus
nodes: [alpha, beta]
instances:
  - name: zabbix
    addresses: ["10.77.0.100/24"]
    databases:
      - name: mariadb
        engine: mariadb
        adopt: /var/lib/mysql
    files:
      - path: /etc/zabbix/zabbix_server.conf.d
    services:
      - name: zabbix-server
        kind: systemd
        unit: zabbix-server.service
        probe: { tcp: "127.0.0.1:10051" }
