# Debian's Cacti, with Apache and MariaDB.
packages: [cacti, apache2, mariadb-server, mariadb-backup]
# MEMORY tables would break replication at every restart.
convert-memory-tables: cacti
databases:
  - { name: db, engine: mariadb, adopt: /var/lib/mysql }
files:
  - path: /etc/cacti
  - path: /var/lib/cacti
  # The package writes the database password from here at every update.
  - path: /etc/dbconfig-common/cacti.conf
compare: [/etc/apache2, /etc/php]
jobs: [/etc/cron.d/cacti]
services:
  - name: web
    kind: systemd
    unit: apache2.service
    # Cacti reports a lost database with status 200.
    probe: { http: "http://127.0.0.1/cacti/index.php", expect: login_username }
    interval: 5s
    delay: 30s
