#!/bin/sh
# Installs Debian's packages on a test host, with their defaults.
set -eu
export DEBIAN_FRONTEND=noninteractive
echo 'deb [trusted=yes] file:/srv/packages ./' >/etc/apt/sources.list
echo force-unsafe-io >/etc/dpkg/dpkg.cfg.d/unsafe-io
apt-get -qq update
# Cacti's package creates its database, and so needs a running server.
apt-get -qq install --no-install-recommends mariadb-server mariadb-backup apache2 libapache2-mod-php php-mysql cron
apt-get -qq install --no-install-recommends mediawiki cacti kea-dhcp4-server zabbix-server-mysql mosquitto mosquitto-clients nginx
systemctl disable --now nginx
sync
