# Postfix with Dovecot, for the host's own accounts. Mailboxes elsewhere are found in the settings.
packages: [postfix, dovecot-imapd]
databases: []
files:
  - path: /etc/postfix
  - path: /etc/dovecot
  - path: /etc/aliases
  - path: /etc/aliases.db
  - path: /var/mail
  - path: /var/lib/dovecot
  # The queue. Each start fills the rest.
  - { path: /var/spool/postfix, exclude: [/pid/, /private/, /public/, /dev/, /etc/, /lib/, /usr/] }
compare: [/etc/passwd]
local: [/var/lib/postfix]
services:
  - { name: postfix, kind: systemd, unit: postfix.service, probe: { tcp: "127.0.0.1:25", preset: smtp } }
  - { name: dovecot, kind: systemd, unit: dovecot.service, after: [], probe: { tcp: "127.0.0.1:143", preset: imap } }
