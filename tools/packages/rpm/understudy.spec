# bin/package fills in the values and stages the files. The jars must stay as they were built.
%global __os_install_post %{nil}
%global debug_package %{nil}
%global _binary_payload w1.gzdio
%global _binary_filedigest_algorithm 8
%global _buildhost localhost
%global use_source_date_epoch_as_buildtime 1
%global clamp_mtime_to_source_date_epoch 1

Name: @NAME@
Version: @VERSION@
Release: 1
Summary: @SUMMARY@
# The bundled components have further licences; see THIRD-PARTY-NOTICES.txt.
License: Apache-2.0
Group: System Environment/Daemons
Packager: @PACKAGER@
AutoReqProv: no
@UNLESS:runtime@Requires: (jre-21-headless or jre-17-headless or jre-25-headless)
Requires: glibc >= 2.27, libstdc++, tzdata, util-linux
Recommends: e2fsprogs
Requires(post): coreutils, findutils, grep, sed
Requires(preun): coreutils
Conflicts: @OTHER@

%description
If the active server of an Understudy pair fails, the standby takes over its
services, virtual IP address and data. A witness on a third host is optional.

After the installation, run "understudy setup" on the first server and
"understudy join" on the other hosts.

%install
cp -al "%{stage}/." "%{buildroot}"

%post
/usr/lib/understudy/libexec/after-install

%preun
if [ "$1" = 0 ]; then
    /usr/lib/understudy/libexec/before-remove
fi

%postun
if [ "$1" = 0 ] && [ -d /run/systemd/system ]; then
    systemctl daemon-reload || true
fi

%files
/usr/bin/understudy
/usr/lib/understudy
/usr/lib/systemd/system/understudy-*.service
/usr/lib/firewalld/services/understudy.xml
/usr/share/bash-completion/completions/understudy
%doc /usr/share/man/man1/understudy.1.gz
%doc /usr/share/doc/@NAME@
%license /usr/share/licenses/@NAME@

%changelog
* @DAY@ @PACKAGER@ - @VERSION@-1
- See CHANGELOG.md in /usr/share/doc/@NAME@.
