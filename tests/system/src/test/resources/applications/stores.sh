#!/bin/sh
# Installs an SQLite application, and reads what writers.py has stored in it and in servers.sh's servers.
#   install | check
set -eu

install_ledger() {
    echo 'deb [trusted=yes] file:/srv/packages ./' >/etc/apt/sources.list
    apt-get -qq update
    DEBIAN_FRONTEND=noninteractive apt-get -qq install --no-install-recommends python3
    cat >/usr/local/bin/ledger <<'END'
#!/usr/bin/python3
import socket, sqlite3
db = sqlite3.connect("/var/lib/ledger/ledger.db", isolation_level=None)
db.executescript("pragma journal_mode=wal; pragma synchronous=full; create table if not exists t(word primary key)")
server = socket.create_server(("", 7100))
while True:
    client = server.accept()[0]
    client.settimeout(1)
    try:
        word = client.recv(99).decode().strip()
        if word:
            db.execute("insert or ignore into t values(?)", (word,))
            client.send(b"stored\n")
    except OSError:
        pass
    client.close()
END
    chmod +x /usr/local/bin/ledger
    # Its account has another ID on each host.
    useradd --system --uid "$((600 + $(hostname | wc -c)))" ledger
    printf '[Service]\nUser=ledger\nStateDirectory=ledger\nExecStart=/usr/local/bin/ledger\n' >/etc/systemd/system/ledger.service
    systemctl daemon-reload
    systemctl start ledger
    sync
}

# Runs each application's own check, and prints all that it has.
check() {
    password=of-this-test
    postfix check
    # A mail moves from the queue to the mailbox.
    grep -rah -o 'Subject: [a-z0-9]*' /var/spool/postfix/incoming /var/spool/postfix/active /var/spool/postfix/deferred || true
    grep -ah '^Subject: ' /var/mail/alice
    # The running server may replace the zone and its journal between the two reads.
    zone='named-checkzone -j example.org /var/lib/bind/example.org'
    $zone || { sleep 2; $zone; }
    dig +onesoa @127.0.0.1 example.org AXFR | grep -w TXT | cut -d. -f1
    slapcat | grep '^ou: '
    redis-cli -a $password --no-auth-warning info persistence | grep -q aof_last_write_status:ok
    redis-cli -a $password --no-auth-warning keys '*'
    test "$(stat -c %U /var/lib/ledger/ledger.db)" = ledger
    runuser -u ledger -- python3 -c '
import sqlite3
db = sqlite3.connect("/var/lib/ledger/ledger.db")
assert db.execute("pragma integrity_check").fetchone() == ("ok",)
print(*(row[0] for row in db.execute("select word from t")))'
}

case $1 in
    install) install_ledger ;;
    *) check ;;
esac
