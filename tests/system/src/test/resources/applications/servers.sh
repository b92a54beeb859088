#!/bin/sh
# Debian 13's servers on a test host, and their own clients.
#   install | configure | write APPLICATION ADDRESS WORD | read APPLICATION ADDRESS WORD | update PACKAGE
set -eu
export DEBIAN_FRONTEND=noninteractive
password=of-this-test

install_packages() {
    echo 'deb [trusted=yes] file:/srv/packages ./' >/etc/apt/sources.list
    echo force-unsafe-io >/etc/dpkg/dpkg.cfg.d/unsafe-io
    debconf-set-selections <<END
postfix postfix/main_mailer_type select Internet Site
postfix postfix/mailname string example.org
slapd slapd/domain string example.org
slapd slapd/password1 password $password
slapd slapd/password2 password $password
END
    apt-get -qq update
    apt-get -qq install --no-install-recommends postfix dovecot-imapd bind9 bind9-dnsutils slapd ldap-utils \
        samba smbclient redis-server mosquitto mosquitto-clients openvpn nginx php-fpm certbot ssl-cert cron \
        iputils-ping
    useradd -m -p "$(openssl passwd -6 -salt test $password)" alice
    sync
}

certificate() {
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj "/CN=$1" -days 2 \
        -keyout "$2" -out "$3" 2>/dev/null
}

# Only the host that has the data gets these settings.
configure() {
    postconf -e 'mydestination = example.org, localhost'
    echo 'sales: alice' >>/etc/aliases
    newaliases

    cat >/var/lib/bind/example.org <<'END'
$TTL 60
@ SOA ns admin 1 60 60 60 60
@ NS ns
ns A 10.77.0.1
END
    chown bind /var/lib/bind/example.org
    cat >>/etc/bind/named.conf.local <<'END'
zone "example.org" { type primary; file "/var/lib/bind/example.org"; allow-update { any; }; allow-transfer { any; }; dnssec-policy default; };
END
    sed -i 's/dnssec-validation auto/dnssec-validation no; recursion no/' /etc/bind/named.conf.options

    install -d -o alice /srv/office/documents
    sed -i '/^\[homes\]/,$d' /etc/samba/smb.conf
    printf '[documents]\npath = /srv/office/documents\nread only = no\n' >>/etc/samba/smb.conf
    printf '%s\n' $password $password | smbpasswd -as alice

    sed -i "s/^bind .*/bind 0.0.0.0\nrequirepass $password/" /etc/redis/redis.conf
    printf 'listener 1883\nallow_anonymous true\n' >/etc/mosquitto/conf.d/site.conf

    certificate vpn /etc/openvpn/server/vpn.key /etc/openvpn/server/vpn.crt
    cat >/etc/openvpn/server/office.conf <<END
dev null
tls-server
dh none
cert vpn.crt
key vpn.key
peer-fingerprint $(openssl x509 -in /etc/openvpn/server/vpn.crt -noout -fingerprint -sha256 | cut -d= -f2)
keepalive 1 3
END

    mkdir -p /etc/letsencrypt/archive/shop /etc/letsencrypt/live/shop
    certificate shop /etc/letsencrypt/archive/shop/key1.pem /etc/letsencrypt/archive/shop/cert1.pem
    ln -s ../../archive/shop/key1.pem /etc/letsencrypt/live/shop/privkey.pem
    ln -s ../../archive/shop/cert1.pem /etc/letsencrypt/live/shop/fullchain.pem
    install -d -o www-data /var/www/shop
    # PHP expands the variables.
    # shellcheck disable=SC2016
    echo '<?php file_put_contents("notes", $_GET["add"] ?? "", FILE_APPEND); readfile("notes");' >/var/www/shop/index.php
    cat >/etc/nginx/conf.d/shop.conf <<'END'
server {
    listen 443 ssl;
    ssl_certificate /etc/letsencrypt/live/shop/fullchain.pem;
    ssl_certificate_key /etc/letsencrypt/live/shop/privkey.pem;
    root /var/www/shop;
    location ~ \.php$ { include snippets/fastcgi-php.conf; fastcgi_pass unix:/run/php/php-fpm.sock; }
}
END
    systemctl enable --now openvpn-server@office
    systemctl restart postfix dovecot named smbd redis-server mosquitto nginx
    sync
}

ldap() {
    tool=$1 server=$2
    shift 2
    "$tool" -x -H "ldap://$server" -D cn=admin,dc=example,dc=org -w $password "$@"
}

samba() {
    smbclient "//$1/documents" -U "alice%$password" -c "$2"
}

write() {
    case $1 in
        mail)
            printf 'Subject: %s\r\n\r\nText\r\n' "$3" |
                curl -fsS "smtp://$2/client.example.org" --mail-from bob@example.net --mail-rcpt sales@example.org -T -
            ;;
        bind) printf 'server %s\nzone example.org\nupdate add %s.example.org 60 TXT %s\nsend\n' "$2" "$3" "$3" | nsupdate ;;
        openldap) printf 'dn: ou=%s,dc=example,dc=org\nobjectClass: organizationalUnit\n' "$3" | ldap ldapadd "$2" ;;
        samba) echo "$3" | samba "$2" "put - $3" ;;
        redis) redis-cli -h "$2" -a $password --no-auth-warning set "$3" "$3" | grep -x OK ;;
        mosquitto) mosquitto_pub -h "$2" -q 1 -r -t "$3" -m "$3" ;;
        openvpn) ;;
        nginx) curl -fsSk "https://$2/index.php?add=$3" ;;
    esac
}

# Prints the word if the server has it.
ask() {
    case $1 in
        mail)
            curl -fsSk -u "alice:$password" "imaps://$2/INBOX" -X "SEARCH SUBJECT $3" | grep -q 'SEARCH [0-9]' &&
                echo "$3"
            ;;
        bind)
            # A second key would break the chain of trust.
            [ "$(dig +short "@$2" example.org DNSKEY | wc -l)" = 1 ] && dig +short "@$2" "$3.example.org" TXT
            ;;
        openldap) ldap ldapsearch "$2" -LLL -b dc=example,dc=org "ou=$3" ;;
        samba) samba "$2" "get $3 -" ;;
        redis) redis-cli -h "$2" -a $password --no-auth-warning get "$3" ;;
        mosquitto) mosquitto_sub -h "$2" -t "$3" -C 1 -W 5 ;;
        openvpn)
            # The client has the server's keys, which this host has got by replication.
            cd /etc/openvpn/server
            timeout 15 openvpn --dev null --tls-client --nobind --remote "$2" --cert vpn.crt --key vpn.key \
                --peer-fingerprint "$(sed -n 's/^peer-fingerprint //p' office.conf)" --inactive 1 |
                grep -q 'Peer Connection Initiated' && echo "$3"
            ;;
        nginx) curl -fsSk "https://$2/index.php" ;;
    esac
}

# Installs the package again under a higher version, so that its scripts run as in an update.
update() {
    cd /tmp
    rm -rf update
    dpkg-deb -R /srv/packages/"$1"_*.deb update
    sed -i "s/^Version: .*/Version: $(dpkg-query -W -f '${Version}' "$1")+1/" update/DEBIAN/control
    dpkg-deb -Znone -b update update.deb
    apt-get -qq install ./update.deb
}

action=$1
shift
case $action in
    install) install_packages ;;
    read) ask "$@" | grep -a "$3" ;;
    *) "$action" "$@" ;;
esac
