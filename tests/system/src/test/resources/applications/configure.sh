#!/bin/sh
# Sets the applications up on the host that has the data.
set -eu
mariadb -e "CREATE DATABASE wiki; GRANT ALL ON wiki.* TO wiki@localhost IDENTIFIED BY 'of this test';
    CREATE DATABASE zabbix CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
    GRANT ALL ON zabbix.* TO zabbix@localhost IDENTIFIED BY 'of-this-test'"

MW_INSTALL_PATH=/usr/share/mediawiki php /usr/share/mediawiki/maintenance/run.php install --dbname wiki \
    --dbuser wiki --dbpass 'of this test' --server http://10.77.0.100 --scriptpath /mediawiki \
    --confpath /etc/mediawiki --pass 'a password of this test' Campus Admin
cat >>/etc/mediawiki/LocalSettings.php <<'END'
$wgEnableUploads = true;
$wgFileExtensions[] = 'txt';
$wgGroupPermissions['*']['upload'] = true;
$wgJobRunRate = 0;
END

cd /usr/share/cacti/cli
php add_device.php --description=server --ip=127.0.0.1 --version=0 --avail=none \
    --template="$(php add_device.php --list-host-templates | awk '/Local Linux/ { print $1 }')"

# Without Zabbix's templates, whose import takes minutes.
{
    echo 'SET foreign_key_checks = 0;'
    zcat /usr/share/zabbix-server-mysql/schema.sql.gz
    zcat /usr/share/zabbix-server-mysql/data.sql.gz |
        awk '/^INSERT INTO/ { keep = $3 ~ /^.?(config|users|role|hstgrp).?$/ } keep'
    echo "INSERT INTO hosts (hostid, host, name, description) VALUES (1, 'switch', 'switch', '');
        INSERT INTO items (itemid, hostid, type, value_type, name, key_, params, description, posts, headers, query_fields)
            VALUES (1, 1, 2, 3, 'Errors', 'errors', '', '', '', '', '');
        INSERT INTO item_rtdata (itemid) VALUES (1);"
} | mariadb zabbix
echo DBPassword=of-this-test >>/etc/zabbix/zabbix_server.conf

cat >/etc/kea/kea-dhcp4.conf <<'END'
{ "Dhcp4": {
    "interfaces-config": { "interfaces": ["*"] },
    "lease-database": { "type": "memfile" },
    "subnet4": [{ "id": 1, "subnet": "10.77.0.0/24", "pools": [{ "pool": "10.77.0.150 - 10.77.0.199" }] }]
} }
END
printf 'listener 1883\nallow_anonymous true\nautosave_interval 1\n' >/etc/mosquitto/conf.d/site.conf
systemctl restart apache2 mediawiki-jobrunner zabbix-server kea-dhcp4-server mosquitto
sync
