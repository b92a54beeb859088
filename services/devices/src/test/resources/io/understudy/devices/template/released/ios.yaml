# Switches and routers with Cisco IOS. docs/reference/device-templates.md explains the keys.
title: Cisco IOS
ask: show version
knows: '\A(?!.*IOS[ -]XE).*Cisco (?:IOS|Internetwork Operating System) Software.*?Version (?<version>[^\s,]+)'

prompt: '{name}(?:\([^)]*\))?[>#]'
enable: { when: '{name}>', command: enable, password: '[Pp]assword: ?$' }
quiet:
  - terminal length 0
  - terminal width 511
  - terminal no monitor
noise: '^(?:\d+: )?\*?\w{3} +\d+ \d+:\d+:\d+.*%[A-Z].*$'
refused:
  - ' *\^ *'
  - ' *% ?(?:Unknown|Invalid|Incomplete|Ambiguous|Bad|Unrecognized|Error|Could not|Cannot).*'
  - '(?:Command rejected|Error).*'
denied:
  - '.*(?:[Aa]uthorization failed|Permission denied).*'
hide:
  - '(?<=key \d )\S+'
  - '(?<=version (?:1|2c|3 priv) )\S+'

read: show running-config
enter: [configure terminal]
leave: [end]
returns:
  # IOS keeps the way back in its archive; without one it has none.
  when: archive
  enter: ['configure terminal revert timer {minutes}']
  keep: [configure confirm]
save: [write memory]
saved: show startup-config
test: 'test aaa group {scheme} {user} {password} new-code'

versions: { V2C: 2c, V3: 3 priv }
sections:
  group:
    line: 'aaa group server radius {scheme}'
    enter: ['aaa group server radius {scheme}']
    leave: [exit]
    remove: ['no aaa group server radius {scheme}']
definition:
  in: 'radius server (?<name>\S+)'
  line: ' +address ipv4 (?<address>\S+) auth-port (?<port>\d+) acct-port \d+'
  secret: ' +key .*'
  remove-secret: [no key]
  enter: ['radius server {name}']
  add:
    - 'address ipv4 {address} auth-port {port} acct-port {accounting}'
    - 'timeout {seconds}'
    - 'retransmit {repeats}'
    - 'key 0 {secret}'
  leave: [exit]
  remove: ['no radius server {name}']
servers:
  - subject: TRAP_RECEIVER
    line: 'snmp-server host (?<address>[\d.]+) (?:traps )?version {version} {community}(?: +udp-port (?<port>\d+))?(?: .*)?'
    add: ['snmp-server host {address} version {version} {community} udp-port {port}']
    remove: ['no snmp-server host {address} version {version} {community} udp-port {port}']
  - subject: LOGIN_SERVER
    section: group
    ordered: true
    line: ' +server name (?<name>\S+)'
    add: ['server name {name}']
    remove: ['no server name {name}']
settings:
  - subject: TRAPS
    line: 'snmp-server (?<value>enable traps).*'
    usual: ''
    wanted: enable traps
    set: ['snmp-server {value}']
    unset: ['no snmp-server {value}']
  # Without it every login waits for the dead server first.
  - subject: QUIET_MINUTES
    section: group
    line: ' +deadtime (?<value>\d+)'
    usual: 0
    wanted: '{minutes}'
    set: ['deadtime {value}']
    unset: [no deadtime]
