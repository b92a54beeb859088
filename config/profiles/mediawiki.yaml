# Debian's MediaWiki, with Apache and MariaDB.
packages: [mediawiki, apache2, mariadb-server, mariadb-backup]
databases:
  - { name: db, engine: mariadb, adopt: /var/lib/mysql }
files:
  - path: /etc/mediawiki
  - path: /var/lib/mediawiki/images
local: [/var/cache/mediawiki]
compare: [/etc/apache2, /etc/php]
services:
  - name: web
    kind: systemd
    unit: apache2.service
    probe:
      http: "http://127.0.0.1/mediawiki/api.php?action=query&list=allpages&format=json"
      expect: pageid
    interval: 5s
    delay: 30s
  - { name: jobs, kind: systemd, unit: mediawiki-jobrunner.service, critical: false }
