# Huawei CloudEngine data centre switches with V100 or V200, which have "radius server group".
like: vrp-8
title: Huawei VRP 8 (CloudEngine V100, V200)
knows: 'VRP \(R\) [Ss]oftware, Version (?<version>8\.\d+ \(CE[^)\n]* V[12]00R[^)\n]*\))'
test: 'test-aaa {user} {password} radius-group {scheme} pap'

requires:
  - subject: TRAP_RECEIVER
    version: V2C
    line: 'snmp-agent sys-info version (?:.* )?(?:v2c|all)(?! disable)(?: .*)?'
    advice: SNMPv2c is off on this device. Run "snmp-agent sys-info version v2c" on it, or use SNMPv3.
  - subject: LOGIN_SERVER
    line: radius enable
    advice: RADIUS is off on this device. Run "radius enable" and "commit" on it.
sections:
  scheme:
    line: 'radius server group {scheme}'
    enter: ['radius server group {scheme}']
    leave: [quit]
    remove: ['undo radius server group {scheme}']
used:
  example: 'in the domain: radius server group {scheme}, and an authentication-scheme with "authentication-mode radius local"'
  by:
    - - { in: ' domain (?<domain>\S+)', line: ' +radius server group (?<scheme>\S+)' }
      - { in: ' domain {domain}', line: ' +authentication-scheme (?<method>\S+)' }
      - { in: ' authentication-scheme {method}', line: ' +authentication-mode .*radius.*' }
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
    line: '(?:(?=.* secondary$) +|(?<first> +))radius server authentication (?<address>[\d.]+) (?<port>\d+)(?=(?:.* vpn-instance (?<vrf>\S+))?)(?=(?:.* source (?<source>\d*[A-Za-z-]+ ?\d\S*))?)(?<rest> .*?)??(?: secondary)?'
    first: ['radius server authentication {address} {port}{? vpn-instance {vrf}}{? source {source}} shared-key-cipher {secret}']
    remove-first: [undo radius server authentication]
    add: ['radius server authentication {address} {port}{? vpn-instance {vrf}}{? source {source}} shared-key-cipher {secret} secondary']
    remove: ['undo radius server authentication {address} {port}{? vpn-instance {vrf}} secondary']
    keep: ['radius server authentication {address} {port}{rest} secondary']
    source:
      - [{ in: 'radius server group {scheme}', line: ' +radius server authentication {server} (?:.* )?source ip-address (?<address>\S+).*' }]
      - - { in: 'radius server group {scheme}', line: ' +radius server authentication {server} (?:.* )?source (?<type>\d*[A-Za-z-]+) ?(?<number>\d\S*).*' }
        - { line: '(?i)interface (?<interface>{type}{number})' }
  - subject: ACCOUNTING_SERVER
    section: scheme
    line: '(?:(?=.* secondary$) +|(?<first> +))radius server accounting (?<address>[\d.]+) (?<port>\d+)(?=(?:.* vpn-instance (?<vrf>\S+))?)(?=(?:.* source (?<source>\d*[A-Za-z-]+ ?\d\S*))?)(?<rest> .*?)??(?: secondary)?'
    first: ['radius server accounting {address} {port}{? vpn-instance {vrf}}{? source {source}} shared-key-cipher {secret}']
    remove-first: [undo radius server accounting]
    add: ['radius server accounting {address} {port}{? vpn-instance {vrf}}{? source {source}} shared-key-cipher {secret} secondary']
    remove: ['undo radius server accounting {address} {port}{? vpn-instance {vrf}} secondary']
    keep: ['radius server accounting {address} {port}{rest} secondary']
settings:
  - subject: TRAPS
    line: 'snmp-agent trap (?<value>enable|disable$).*'
    usual: ''
    wanted: enable
    set: ['snmp-agent trap {value}']
    unset: [undo snmp-agent trap enable]
