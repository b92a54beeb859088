# Switches and routers with Comware 7 (H3C, HPE). docs/reference/device-templates.md explains the keys.
title: Comware 7
ask: display version
knows: 'Comware Software, Version (?<version>7\.[^\s,]+(?:, [^\r\n]+)?)'

prompt: '[<\[]{name}(?:-[^\]>]+)?[>\]]'
quiet:
  - undo terminal monitor
  - screen-length disable
noise: '^%\w{3} +\d+ \d+:\d+:\d+.*$'
refused:
  - ' *\^ *'
  - ' *% ?(?:Unrecognized|Unknown|Incomplete|Ambiguous|Invalid|Wrong|Too many).*'
  - '(?:Error|Failed).*'
denied:
  - '(?:Permission denied|Insufficient (?:right|privilege)).*'
hide:
  - '(?<=key (?:cipher|simple) )\S+'
  - '(?<=securityname )\S+'

read: display current-configuration
unsaved: { ask: display current-configuration diff, line: '[+-](?![+-]).*' }
enter: [system-view]
leave: [return]
returns:
  enter: [system-view, 'configuration commit delay {minutes}']
  keep: [system-view, configuration commit, return]
save: [save force]
saved: display saved-configuration
test: 'test-aaa user {user} password {password} radius-scheme {scheme} radius-server {address} {port}'

versions: { V2C: v2c, V3: v3 privacy }
sections:
  scheme:
    line: 'radius scheme {scheme}'
    enter: ['radius scheme {scheme}']
    leave: [quit]
    remove: ['undo radius scheme {scheme}']
servers:
  - subject: TRAP_RECEIVER
    line: ' *snmp-agent target-host trap address udp-domain (?<address>\S+)(?: udp-port (?<port>\d+))? params securityname {community} {version}(?: .*)?'
    add: ['snmp-agent target-host trap address udp-domain {address} udp-port {port} params securityname {community} {version}']
    remove: ['undo snmp-agent target-host trap address udp-domain {address} params securityname {community}']
  - subject: LOGIN_SERVER
    section: scheme
    line: ' +(?:(?<first>primary)|secondary) authentication (?<address>[\d.]+)(?: (?<port>\d+))?(?<rest> .*)?'
    first: ['primary authentication {address} {port} key simple {secret}']
    remove-first: [undo primary authentication]
    add: ['secondary authentication {address} {port} key simple {secret}']
    remove: ['undo secondary authentication {address} {port}']
    keep: ['secondary authentication {address} {port}{rest}']
  - subject: ACCOUNTING_SERVER
    section: scheme
    line: ' +(?:(?<first>primary)|secondary) accounting (?<address>[\d.]+)(?: (?<port>\d+))?(?<rest> .*)?'
    first: ['primary accounting {address} {port} key simple {secret}']
    remove-first: [undo primary accounting]
    add: ['secondary accounting {address} {port} key simple {secret}']
    remove: ['undo secondary accounting {address} {port}']
    keep: ['secondary accounting {address} {port}{rest}']
settings:
  # After this time the device tries a server again that was silent. Its own default is 5 minutes.
  - subject: QUIET_MINUTES
    section: scheme
    line: ' +timer quiet (?<value>\d+)'
    usual: 5
    wanted: '{minutes}'
    set: ['timer quiet {value}']
    unset: [undo timer quiet]
  - subject: ANSWER_SECONDS
    section: scheme
    line: ' +timer response-timeout (?<value>\d+)'
    usual: 3
    wanted: '{seconds}'
    set: ['timer response-timeout {value}']
    unset: [undo timer response-timeout]
  - subject: TRIES
    section: scheme
    line: ' +retry (?<value>\d+)'
    usual: 3
    wanted: '{tries}'
    set: ['retry {value}']
    unset: [undo retry]
  # Without it nobody knows that the device has started anew, and its old sessions stay open.
  - subject: START_NOTICE
    section: scheme
    line: ' +accounting-on (?<value>enable).*'
    usual: ''
    wanted: enable
    set: ['accounting-on {value}']
    unset: [undo accounting-on enable]
