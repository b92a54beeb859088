# nginx with its web root, and with PHP-FPM and certbot where they are in use.
packages: [nginx]
files:
  - path: /etc/nginx
  - path: /var/www
  - path: /etc/letsencrypt
  - path: /var/lib/php/sessions
local: [/var/lib/nginx, /var/lib/letsencrypt]
jobs: [certbot.timer, /etc/cron.d/certbot, phpsessionclean.timer]
services:
  - name: nginx
    kind: systemd
    unit: nginx.service
    probe: { http: "http://127.0.0.1/" }
    after: []
  - { name: php, kind: systemd, unit: "php*-fpm.service", after: [] }
