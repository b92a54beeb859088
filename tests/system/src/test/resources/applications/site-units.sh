#!/bin/sh
# A site's own application, which uses systemd and cron in ways that a failover can break.
set -eu
useradd --system --home-dir /opt/desk desk
mkdir -p /opt/desk
cd /etc/systemd/system
cat >/usr/local/bin/desk <<'END'
#!/bin/sh
# Keeps a note in memory, and takes longer than stop-limit to save it.
note=$(cat /var/lib/desk/note 2>/dev/null)
trap 'trap "" TERM; sleep "$(cat /var/lib/desk/seconds 2>/dev/null || echo 0)"; echo "$note" >/var/lib/desk/note; exit' TERM
trap 'note=$(cat /run/note)' USR1
trap 'cp /var/lib/desk/note /srv/exports/note' USR2
while :; do sleep 3600 & wait; done
END
chmod +x /usr/local/bin/desk
install -d -o desk /srv/exports
cat >desk.service <<'END'
[Service]
User=desk
ExecStart=/usr/local/bin/desk
StateDirectory=desk
PrivateTmp=yes
TimeoutStopSec=infinity
[Install]
WantedBy=multi-user.target
END
cat >desk.socket <<'END'
[Socket]
ListenStream=7000
[Install]
WantedBy=sockets.target
END
cat >intake.path <<'END'
[Path]
PathChanged=/var/lib/desk/intake
[Install]
WantedBy=paths.target
END
cat >intake.service <<'END'
[Service]
Type=oneshot
ExecStart=/bin/sh -c 'echo run >>/var/log/intake'
END
cat >queue.service <<'END'
[Unit]
StartLimitIntervalSec=0
[Service]
ExecStart=/bin/sh -c 'echo run >>/var/log/queue'
Restart=always
RestartSec=1
END
crontab -u desk - <<'END'
WHO=the desk
* * * * * echo "$(id -un), $WHO, 100\%" >/var/lib/desk/cron; exec sleep 3601
END
systemctl daemon-reload
systemctl enable --now desk.socket desk intake.path
systemctl start queue
sync
