# nginx with its configuration and its web root; see docs/operate/file-replication.md.
# Change the names and the address, then: understudy config apply -f nginx.yaml
group: campus
nodes: [alpha, beta]
instances:
  - name: web
    addresses: ["10.77.0.100/24"]
    files:
      - path: /etc/nginx
      - path: /var/www
    services:
      - name: nginx
        kind: systemd
        unit: nginx.service
        probe: { http: "http://127.0.0.1/" }
