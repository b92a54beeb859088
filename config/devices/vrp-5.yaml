# Huawei switches and firewalls with VRP 5. See docs/services/devices.md.
title: Huawei VRP 5
ask: display version
knows: 'VRP \(R\) [Ss]oftware, Version (?<version>5\.\d+ \([^)\n]*V\d+R[^)\n]*\))'

prompt: '[<\[][~*]?{name}(?:-[^\]>]+)?[>\]]'
quiet:
  - undo terminal monitor
  - screen-length 0 temporary
noise: '^\w{3} +\d+ \d{4} \d+:\d+:\d+.*%%\d\d.*$'
refused:
  - ' *\^ *'
  - ' *Error:.*'
denied:
  - ' *Error:.*(?:[Pp]ermission|authorization fail).*'
answers:
  '(?s)configuration will be written to.{0,160}\[Y/N\]:? ?$': 'y'
  'Please input the file name.*\]: ?$': ''
  'save the configuration to .* on peer device\? ?\[Y/N\]:? ?$': 'y'
  '(?s)shared.key complexity is low.{0,500}\[Y/N\]:? ?$': 'y'
  'switches of SNMP trap/notification will be .*\[Y/N\]:? ?$': 'y'
  'trial configuration will be rolled back.*\[Y/N\]:? ?$': 'y'
  'Uncommitted configurations found.*\]:? ?$': 'n'
hide:
  - '(?<=cipher |shared-key simple )\S+'
  - '(?<=securityname )(?!cipher )\S+'

read: display current-configuration
enter: [system-view]
leave: [return]
save: [save]
saved: display saved-configuration
test: 'test-aaa {user} {password} radius-template {scheme} pap'
session:
  test:
    line: '(?:Info|Error): .*(?i:test|password|shared key|authentication).*'
    unanswered: '(?i).*(?:time ?out|timed out|shared key|test fail|not respond|no response).*'

versions: { V2C: v2c, V3: v3 privacy }
requires:
  - subject: TRAP_RECEIVER
    version: V2C
    line: 'snmp-agent sys-info version (?:.* )?(?:v2c|all)(?! disable)(?: .*)?'
    advice: SNMPv2c is off on this device. Run "snmp-agent sys-info version v2c" on it, or use SNMPv3.
sections:
  scheme:
    line: 'radius-server template {scheme}'
    enter: ['radius-server template {scheme}']
    leave: [quit]
    remove: ['undo radius-server template {scheme}']
used:
  example: 'in the domain: radius-server {scheme}, and an authentication-scheme with "authentication-mode radius local"'
  by:
    - - { in: '(?<user> domain \S+|authentication-profile name \S+).*', line: ' +radius-server (?<scheme>\S+)' }
      - { in: '{user}(?: .*)?', line: ' +authentication-scheme (?<method>\S+)' }
      - { in: ' authentication-scheme {method}', line: ' +authentication-mode .*radius.*' }
interfaces:
  by-address: [[{ in: 'interface (?<interface>\S+)', line: ' +ip address {address} .+' }]]
  vrf: [[{ in: 'interface {interface}', line: ' +ip binding vpn-instance (?<vrf>\S+)' }]]
  address: [[{ in: 'interface {interface}', line: ' +ip address (?<address>[\d.]+) \S+' }]]
  to-server:
    - [{ line: '(?:snmp-agent target-host .*udp-domain|info-center loghost|ntp(?:-service)? unicast-server| +(?:radius|hwtacacs).server \S+) {address} (?:.* )?vpn-instance (?<vrf>\S+).*' }]
servers:
  - subject: TRAP_RECEIVER
    # A community that is printed encrypted cannot be compared.
    line: 'snmp-agent target-host (?:host-name \S+ )?trap address udp-domain (?<address>[\d.]+)(?=(?:.* udp-port (?<port>\d+))?)(?=(?:.* vpn-instance (?<vrf>\S+))?).* params securityname (?:cipher \S+|{community}) {version}(?: .*)?'
    other: 'snmp-agent target-host (?:host-name \S+ )?trap address udp-domain (?<address>[\d.]+)(?=(?:.* udp-port (?<port>\d+))?)(?=(?:.* vpn-instance (?<vrf>\S+))?).* params securityname (?:cipher )?(?<community>\S+)(?: (?<version>v1|v2c|v3))?(?: .*)?'
    related: [[{ line: 'snmp-agent target-host (?:host-name \S+ )?inform address udp-domain {address}(?=(?:.* vpn-instance (?<vrf>\S+))?) .+' }]]
    add: ['snmp-agent target-host trap address udp-domain {address} udp-port {port}{? vpn-instance {vrf}} params securityname {community} {version}']
    remove: ['undo snmp-agent target-host trap address udp-domain {address} udp-port {port}{? vpn-instance {vrf}} params securityname {community}']
    source: [[{ line: 'snmp-agent trap source (?<interface>\S+)' }]]
  - subject: LOGIN_SERVER
    section: scheme
    ordered: true
    line: ' +radius-server authentication (?<address>[\d.]+) (?<port>\d+)(?=(?:.* vpn-instance (?<vrf>\S+))?)(?=(?:.* source (?<source>\d*[A-Za-z-]+ ?\d\S*))?)(?=(?:.* weight (?<weight>\d+))?)(?: .*)?'
    defaults: { weight: 80 }
    by-place: { weight: [100, 80] }
    add: ['radius-server authentication {address} {port}{? vpn-instance {vrf}}{? source {source}} weight {weight}']
    remove: ['undo radius-server authentication {address} {port}{? vpn-instance {vrf}}']
    source:
      - [{ in: 'radius-server template {scheme}', line: ' +radius-server authentication {server} (?:.* )?source ip-address (?<address>\S+).*' }]
      - - { in: 'radius-server template {scheme}', line: ' +radius-server authentication {server} (?:.* )?source (?<type>\d*[A-Za-z-]+) ?(?<number>\d\S*).*' }
        - { line: '(?i)interface (?<interface>{type}{number})' }
  - subject: ACCOUNTING_SERVER
    section: scheme
    ordered: true
    line: ' +radius-server accounting (?<address>[\d.]+) (?<port>\d+)(?=(?:.* vpn-instance (?<vrf>\S+))?)(?=(?:.* source (?<source>\d*[A-Za-z-]+ ?\d\S*))?)(?=(?:.* weight (?<weight>\d+))?)(?: .*)?'
    defaults: { weight: 80 }
    by-place: { weight: [100, 80] }
    add: ['radius-server accounting {address} {port}{? vpn-instance {vrf}}{? source {source}} weight {weight}']
    remove: ['undo radius-server accounting {address} {port}{? vpn-instance {vrf}}']
settings:
  - subject: TRAPS
    line: 'snmp-agent trap (?<value>enable|disable$).*'
    usual: ''
    wanted: enable
    set: ['snmp-agent trap {value}']
    unset: [undo snmp-agent trap enable]
  - subject: SECRET
    section: scheme
    line: ' +radius-server shared-key .+'
    set: ['radius-server shared-key cipher {secret}']
    unset: [undo radius-server shared-key]
  - subject: QUIET_MINUTES
    section: scheme
    line: ' +radius-server (?:\S+ \d+ )*dead-time (?<value>\d+).*'
    usual: 5
    wanted: '{minutes}'
    set: ['radius-server dead-time {value}']
    unset: [undo radius-server dead-time]
  - subject: ANSWER_SECONDS
    section: scheme
    line: ' +radius-server (?:\S+ \d+ )*timeout (?<value>\d+).*'
    usual: 5
    wanted: '{seconds}'
    set: ['radius-server timeout {value}']
    unset: [undo radius-server timeout]
  - subject: TRIES
    section: scheme
    line: ' +radius-server (?:\S+ \d+ )*retransmit (?<value>\d+).*'
    usual: 3
    wanted: '{tries}'
    set: ['radius-server retransmit {value}']
    unset: [undo radius-server retransmit]
