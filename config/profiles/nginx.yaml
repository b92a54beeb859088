# nginx with its configuration and its web root.
packages: [nginx]
files:
  - path: /etc/nginx
  - path: /var/www
services:
  - name: nginx
    kind: systemd
    unit: nginx.service
    probe: { http: "http://127.0.0.1/" }
