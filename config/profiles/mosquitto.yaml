# Mosquitto with its retained messages and sessions.
packages: [mosquitto]
databases: []
requires:
  - in: /etc/mosquitto
    setting: persistence
    value: "true"
    fix: echo 'persistence true' >>/etc/mosquitto/conf.d/failover.conf
  # By default, Mosquitto saves every 30 minutes.
  - in: /etc/mosquitto
    setting: autosave_interval
    value: "[1-9]|10"
    fix: sed -i /^autosave_interval/d $(grep -rl ^autosave_interval /etc/mosquitto) /etc/mosquitto/mosquitto.conf && echo 'autosave_interval 1' >>/etc/mosquitto/conf.d/failover.conf
files:
  - path: /etc/mosquitto
  - path: /var/lib/mosquitto
services:
  - { name: mosquitto, kind: systemd, unit: mosquitto.service, probe: { tcp: "127.0.0.1:1883", preset: mqtt } }
