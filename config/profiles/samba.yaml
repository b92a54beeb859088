# A Samba file server with its users' passwords. The shares are found in smb.conf.
packages: [samba]
databases: []
requires:
  # Samba's accounts belong to this name, which by default is each host's own.
  - in: /etc/samba
    setting: netbios name
    value: .+
    fix: sed -i "/^\[global\]/a netbios name = $(hostname -s)" /etc/samba/smb.conf
files:
  - path: /etc/samba
  - { path: /var/lib/samba, exclude: [msg.sock/, winbindd_privileged/] }
compare: [/etc/passwd]
local: [/var/cache/samba]
services:
  - name: smbd
    kind: systemd
    unit: smbd.service
    # A request to negotiate the dialect SMB 2.
    probe:
      tcp: "127.0.0.1:445"
      send: '\x00\x00\x00\x2e\xffSMBr\x00\x00\x00\x00\x18\x01\x48\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x0b\x00\x02SMB 2.???\x00'
      expect: SMB
  - { name: nmbd, kind: systemd, unit: nmbd.service, critical: false }
  - { name: winbind, kind: systemd, unit: winbind.service, critical: false }
