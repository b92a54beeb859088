#!/bin/sh
# A site's own units and jobs. Each run appends a line to a file in /var/log.
set -eu
cd /etc/systemd/system
cat >worker.service <<'END'
[Service]
ExecStart=/bin/sh -c 'echo run >>/var/log/worker; sleep 1'
Restart=always
RestartSec=2
[Install]
WantedBy=multi-user.target
END
cat >limited.service <<'END'
[Service]
ExecStart=/bin/sleep infinity
Restart=always
RuntimeMaxSec=4
END
# It fails only under Understudy.
cat >fragile.service <<'END'
[Service]
ExecStart=/bin/sh -c 'test ! -e /run/understudy/active/fragile && exec sleep infinity'
StateDirectory=fragile
END
cat >report.service <<'END'
[Service]
Type=oneshot
ExecStart=/bin/sh -c 'echo run >>/var/log/report'
END
cat >report.timer <<'END'
[Timer]
OnCalendar=*:*:0/3
AccuracySec=1
[Install]
WantedBy=timers.target
END
echo '* * * * * root echo run >>/var/log/minute' >/etc/cron.d/minute
systemctl daemon-reload
systemctl enable --now worker report.timer
systemctl start limited fragile
sync
