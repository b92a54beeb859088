#!/usr/bin/env python3
"""Runs a built release as a cluster, and saves what it has stored. See README.md."""

import base64
import hashlib
import hmac
import json
import os
import re
import signal
import ssl
import subprocess
import sys
import time
import urllib.error
import urllib.request
import zipfile
from pathlib import Path

RELEASES = ["f1b2fe9", "f6451c41", "f481223b", "7a257fb2", "892288191"]
HOSTS = {"alpha": "192.0.2.1", "beta": "192.0.2.2", "witness": "192.0.2.3"}
CLIENT = "192.0.2.4"
VIP = "192.0.2.100"
UNDERSTUDY = "/srv/understudy/bin/understudy"
ALPHA = Path("/srv/hosts/alpha")
OUTPUT = Path("/srv/output")
PASSPHRASE = "fixture passphrase"
TOTP_SECRET = "JBSWY3DPEHPK3PXPJBSWY3DPEHPK3PXP"
SERVICES = ["radius", "devices", "licences", "presence"]

# Caches, logs, sockets, and the files of PostgreSQL, H2 and ejabberd.
LEFT_OUT = re.compile(
    r"data/(logs|cache|jobs|run|server|tmp|h2|databases/[^/]+/[^/]+/data[^/]*|presence)/"
)

GROUP = """
group: campus
nodes: [alpha, beta]
timers: { start-limit: 2m }
instances:
  - name: desk
    services:
      - { name: clerk, kind: process, start: [sleep, infinity] }
    databases:
      - { name: tickets, engine: h2, protection: cold, directory: h2 }
      - { name: settings, engine: understudy, protection: cold }
    copies: { schedule: "03:00" }
"""

SERVICE_INSTANCE = f"""
  - name: nms
    addresses: ["{VIP}/24 dev site0"]
    databases:
      - {{ name: nms, engine: postgresql, protection: synchronous }}
"""

NODE_ANSWERS = """
    configuration/former people/accounts people/tokens people/sources notices audit?limit=200
    events?after=0&limit=1000 instances/nms/moves
    instances/desk/copies/sets cluster cluster-backup/schedule cluster-backup/archives
    services/radius/settings alarms alarms/cleared availability rehearsals
"""

SERVICE_ANSWERS = """
    aaa/users aaa/users/alice aaa/groups aaa/devices aaa/imports aaa/logins aaa/sessions aaa/pools
    aaa/voucher-batches aaa/limits/groups aaa/device-groups devices devices/groups devices/imports
    licences/accounts licences/accounts/1 licences/registrations licences/address licences/pair
    licences/codes presence/users presence/imports
"""

administrator = {}


def since(first):
    return RELEASES.index(release) >= RELEASES.index(first)


def sh(script):
    return subprocess.run(["sh", "-ec", script], check=True, stdout=subprocess.PIPE).stdout


def on(host, command):
    """Returns a command line that sees the host's name, network, processes and /srv/node."""
    unshare = ["unshare", "--uts", "--ipc", "--pid", "--fork", "--mount-proc"]
    return ["ip", "netns", "exec", host, *unshare, "sh", "-ec", f"""
        hostname {host}
        mount --bind /srv/hosts/{host} /srv/node
        mount --bind /srv/node/machine-id /etc/machine-id
        cd /srv/node
        {command}
        exit"""]


def understudy(words):
    command = f"{UNDERSTUDY} {words} --url http://{HOSTS['alpha']}:8080 --token-file data/token"
    return subprocess.run(on("alpha", command), check=True, stdout=subprocess.PIPE).stdout.decode()


def send(method, path, body=None, host="alpha", headers=None):
    """Sends JSON, a YAML or uploaded text, or nothing, and returns the response."""
    token = Path(f"/srv/hosts/{host}/data/token").read_text().strip()
    # A new virtual address restarts HTTPS, so it is used only where it is required.
    secure = bool(headers) or path.startswith("cluster-backup") and since("f481223b")
    headers = headers or {"Authorization": "Bearer " + token, "If-Match": "*"}
    if isinstance(body, str):
        kind = "yaml" if path == "configuration" else "octet-stream"
    else:
        kind, body = "json", None if body is None else json.dumps(body)
    base = "https://%s:8443" if secure else "http://%s:8080"
    request = urllib.request.Request(
        base % HOSTS[host] + "/api/v1/" + path,
        None if body is None else body.encode(),
        {"Content-Type": "application/" + kind, **headers},
        method=method,
    )
    authority = str(ALPHA / "data/access/authority.pem")
    trust = ssl.create_default_context(cafile=authority) if secure else None
    try:
        return urllib.request.urlopen(request, timeout=120, context=trust)
    except urllib.error.HTTPError as e:
        raise OSError(f"{method} {path}: {e.code} {e.read().decode()}") from None


def call(method, path, body=None, **more):
    with send(method, path, body, **more) as response:
        return json.loads(response.read() or "null")


def until(condition, seconds=120):
    end = time.monotonic() + seconds
    while True:
        try:
            value = condition()
            if value:
                return value
        except (OSError, subprocess.CalledProcessError):
            if time.monotonic() > end:
                raise
        if time.monotonic() > end:
            raise TimeoutError(condition)
        time.sleep(1)


def make_hosts(checkout):
    sh(f"""
        mount -t tmpfs -o mode=755 none /srv
        mkdir -p /run/netns
        mount -t tmpfs none /run/netns
        cd /srv
        mkdir understudy upper work node vault output
        mount -t overlay -o lowerdir={checkout},upperdir=upper,workdir=work none understudy
        touch understudy/target/dist/.built
        # Too small for class archives, which would only take time.
        mkdir -p understudy/target/dist/cache
        mount -t tmpfs -o size=1m none understudy/target/dist/cache
        echo 127.0.0.1 localhost client {" ".join(HOSTS)} > names
        mount --bind names /etc/hosts
        hostname client
        ip link set lo up
        ip link add name switch up type bridge
        ip address add {CLIENT}/24 dev switch""")
    first, second = os.urandom(32).hex(), os.urandom(32).hex()
    members = ",".join(f"{name}@{address}" for name, address in HOSTS.items())
    for (name, address), role in zip(HOSTS.items(), ["primary", "secondary", "witness"]):
        home = Path("/srv/hosts", name)
        (home / "data").mkdir(parents=True)
        (home / "machine-id").write_text(hashlib.md5(name.encode()).hexdigest() + "\n")
        node = role != "witness" and since("f6451c41")
        (home / "secret").write_text(first + "\n" + (f"nodes {second}\n" if node else ""))
        (home / "secret").chmod(0o600)
        (home / "node.properties").write_text(
            f"node.name={name}\nnode.role={role}\nnode.address={address}\ncluster.name=campus\n"
            f"cluster.members={members}\ncluster.secret-file=secret\ndata.directory=data\n"
            + ("https.port=8443\n" if node else "")
        )
        sh(f"""
            ip netns add {name}
            ip link add {name} up master switch type veth peer name site0 netns {name}
            ip -n {name} address add {address}/24 dev site0
            ip -n {name} link set site0 up
            ip -n {name} link set lo up""")
    sh("""
        java -cp '/srv/understudy/target/dist/lib/cli/*' org.h2.tools.Shell -user sa -password '' \
            -url jdbc:h2:/srv/hosts/alpha/data/h2/tickets -sql "
            create table tickets (id int primary key, text varchar(100));
            insert into tickets values (1, 'printer'), (2, '打印机'), (3, 'door')"
        """)


def start_members():
    members = {}
    for name in HOSTS:
        kind = "witness" if name == "witness" else "node"
        command = on(name, f"{UNDERSTUDY} {kind} --config /srv/node/node.properties")
        members[name] = subprocess.Popen(command)
    for name in ["alpha", "beta"]:
        until(lambda: call("GET", "cluster", host=name), 180)
    return members


def stop(member):
    """Ends the launcher, which is the child of the host's first process."""
    pid = member.pid
    for _ in range(2):
        pid = int(sh(f"pgrep --oldest --parent {pid}"))
    os.kill(pid, signal.SIGTERM)
    member.wait()


def await_standby(instance):
    until(lambda: any(one["name"] == instance and one["promotable"]
                      for one in call("GET", "cluster")["groups"][0]["instances"]))


def move(instance, action, node):
    await_standby(instance)
    until(lambda: call("POST", f"instances/{instance}/{action}", {"comment": "a test"}))
    until(lambda: send("GET", f"instances/{instance}/active", host=node))


def finish(path, body):
    """Starts a backup job, and waits for its end."""
    run = until(lambda: call("POST", path, body))
    runs = "cluster-backup/runs/" if "cluster-backup" in path else path + "/"
    until(lambda: call("GET", runs + run["id"])["state"] in ["DONE", "FAILED"])
    run = call("GET", runs + run["id"])
    assert run["state"] == "DONE", run


def add_groups():
    group = GROUP
    if since("f481223b"):
        (ALPHA / "data/pages").mkdir()
        (ALPHA / "data/pages/index.html").write_text("welcome\n")
        group += "    files:\n      - path: pages\n"
    until(lambda: call("PUT", "configuration", group))
    until(lambda: send("GET", "instances/desk/active"))
    finish("instances/desk/copies/runs", {"kind": "BACKUP"})
    finish("instances/desk/copies/runs", {"kind": "DRILL"})
    return group + SERVICE_INSTANCE


def sign_in(path, name, **more):
    """Returns the headers of a new session."""
    body = {"name": name, "password": "the password of " + name, **more}
    with send("POST", path, body, headers={"Accept": "application/json"}) as response:
        cookie = response.headers["Set-Cookie"].split(";")[0]
        return {"Cookie": cookie, "X-Session": json.load(response)["half"], "If-Match": "*"}


def add_accounts():
    link = understudy("access users link" if since("892288191") else "people link")
    ann = sign_in("session/link", "ann", code=re.search(r"#first=(\S+)", link)[1])
    administrator.update(ann)
    for name, role in [("li.wei", "operator"), ("otto", "viewer")]:
        account = {"name": name, "role": role, "password": "the password of " + name}
        call("POST", "people/accounts", account, headers=ann)
    token = call("POST", "people/tokens", {"name": "monitor", "role": "viewer"}, headers=ann)
    (OUTPUT / "api-token").write_text(token["token"])
    call("PUT", "people/sources/directory", {
        "servers": [f"ldaps://{CLIENT}"], "base": "dc=example,dc=org",
        "reader": "cn=reader,dc=example,dc=org", "password": "the reader's password",
        "groups": {"operator": ["cn=night,dc=example,dc=org"]}}, headers=ann)
    call("PUT", "notices", {"settings": {"language": "ja", "destinations": [
        {"name": "duty", "kind": "mail", "address": CLIENT + ":587", "user": "understudy",
         "password": "the mail password", "sender": "a@example.org", "to": ["b@example.org"]},
        {"name": "chat", "kind": "webhook", "url": f"https://{CLIENT}/hook", "token": "hook token"},
        {"name": "noc", "kind": "snmp", "address": CLIENT + ":162", "user": "traps",
         "password": "the trap password", "privacy-password": "the privacy password"},
    ]}}, headers=ann)
    if since("7a257fb2"):
        otto = sign_in("session", "otto")
        step = (int(time.time()) // 30).to_bytes(8, "big")
        mac = hmac.digest(base64.b32decode(TOTP_SECRET), step, "sha1")
        code = (int.from_bytes(mac[mac[-1] & 15:][:4], "big") & 0x7FFFFFFF) % 10**6
        totp = {"password": "the password of otto", "secret": TOTP_SECRET, "code": f"{code:06}"}
        call("PUT", "session/totp", totp, headers=otto)


def enable_services(group):
    if since("f481223b"):
        call("PUT", "configuration", group)
        await_standby("nms")
        settings = {"radius": "radius.realms=example.org --set radius.peap=off",
                    "devices": "devices.check-at=04:15",
                    "licences": "licences.grace-days=30", "presence": "presence.domain=example.org"}
        for service in SERVICES:
            words = "service enable" if since("892288191") else "enable"
            understudy(f"{words} {service} --instance nms --set {settings[service]} --yes")
        return
    sh("""
        mkdir /srv/hosts/alpha/settings
        cd /srv/hosts/alpha/settings
        umask 077
        openssl rand -base64 32 > key
        openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 3650 \
            -subj /CN=example.org -keyout - -out - > chat.pem
        for service in radius devices licences presence; do
            echo $service.key-file=key > $service.properties
        done
        echo data.directory=../data/radius >> radius.properties
        echo presence.domain=example.org >> presence.properties
        echo presence.link-port=22004 >> presence.properties
        echo presence.certificate-file=chat.pem >> presence.properties
        cp -a . ../../beta/settings""")
    group += "    services:\n"
    for service in SERVICES:
        start = f"[{UNDERSTUDY}, {service}, --config, /srv/node/settings/{service}.properties]"
        group += f"      - {{ name: {service}, kind: process, runs: both, start: {start} }}\n"
    call("PUT", "configuration", group + "      - { name: users, kind: users }\n")


def radius(server, kind, attributes):
    return sh(f"echo '{attributes}' | radclient -r 1 {server} {kind} 'the secret of the switch'")


def account(server, user):
    attributes = f"User-Name={user},Acct-Status-Type=Start,Acct-Session-Id={user}-1"
    return radius(server, "acct", attributes)


def fill_radius():
    until(lambda: call("GET", "aaa/users"))
    switch = {"address": CLIENT, "name": "core", "secret": "the secret of the switch"}
    call("POST", "aaa/devices", switch)
    call("POST", "aaa/devices", {**switch, "address": "127.0.0.0/8", "name": "local"})
    call("PUT", "aaa/groups/staff", {"vlan": "20", "acl": "staff-in", "places": 5})
    user = {"password": "her password", "withoutPassword": False, "blocked": False}
    call("POST", "aaa/users", {**user, "name": "alice", "groups": ["staff"], "note": "研发部"})
    call("POST", "aaa/users", {**user, "name": "carol", "vlan": "30", "ends": "2099-12-31"})
    call("POST", "aaa/users", {**user, "name": "mallory", "blocked": True})
    call("POST", "aaa/imports?kind=users", "name,password,groups\n李伟,his password,staff\n")
    login = 'User-Name=alice,User-Password="her password",Message-Authenticator=0x00'
    until(lambda: radius(VIP, "auth", login))
    account(VIP, "alice")
    until(lambda: call("GET", "aaa/sessions")["sessions"])
    if since("7a257fb2"):
        call("POST", "aaa/pools", {"name": "vpn", "range": "10.8.0.0/29"})
        quota = {"attribute": "Max-All-Session", "limit": "2 h"}
        call("PUT", "aaa/limits/group?name=day-pass", {"quotas": [quota], "pool": "vpn"})
        call("POST", "aaa/voucher-batches", {"plan": "day-pass", "count": 2, "title": "Lobby"})
        call("POST", "aaa/device-groups", {"name": "edge", "devices": ["198.51.100.0/24"]})
        call("POST", "aaa/users", {**user, "name": "tina"})
        call("POST", "aaa/totp?name=tina", {"secret": TOTP_SECRET})


def fill_devices():
    until(lambda: call("GET", "devices"))
    call("PUT", "devices/groups/floors", {
        "note": "教学楼", "key": {"way": "SSH", "user": "admin", "password": "the-ssh-password"},
        "logins": {"servers": [VIP, HOSTS["beta"]], "secret": "the-secret-of-the-floors"}})
    call("POST", "devices/imports", f"address,name,group\n{CLIENT},core,floors\n")


def fill_licences():
    (OUTPUT / "licence-ca.pem").write_text(
        until(lambda: call("GET", "licences/address")["authority"]))
    path = "licences/accounts/%d" % call("POST", "licences/accounts", {"name": "campus"})[
        "account"]["id"]
    call("POST", path + "/entitlements", {
        "name": "order-1", "product": "Router", "count": 3, "begins": "2020-01-01",
        "ends": "2099-12-31", "features": ["vpn"]})
    call("POST", path + "/people", {"person": "li.wei", "role": "viewer"})
    token = call("POST", path + "/tokens", {"product": "Router", "note": "", "days": 30, "most": 2})
    Path("/srv/token").write_text(token["token"])
    client = f"sh /srv/understudy/config/licences/client.sh {OUTPUT}/product.state"
    sh(f"""
        {client} register https://{VIP}:8444 {OUTPUT}/licence-ca.pem /srv/token Router 17.9
        {client} report 2""")
    host = call("POST", "licences/pair/host-file", {"node": "alpha", "applicant": "Campus IT"})
    licence = call("POST", "licences/pair/licences?product=NMS&ends=2099-12-31", host["text"])
    call("POST", "licences/pair/activations?node=alpha&role=MAIN", licence["file"]["text"])
    if since("7a257fb2"):
        call("POST", "licences/codes", {"product": "Portal", "quantity": 100, "codes": 1})


def fill_presence():
    until(lambda: call("POST", "presence/users/ann", {"password": "her password"}), 180)
    call("POST", "presence/imports", "name,password\nbob,his password\n")


def back_up():
    """Leaves out PostgreSQL, whose physical copy has several megabytes."""
    schedule = {"schedule": "02:30", "keep": 14, "passphrase": PASSPHRASE}
    if since("7a257fb2"):
        schedule.update(
            exclude=["nms"], offSite="vault:/srv/vault", rcloneConfig="[vault]\ntype = local\n")
    call("PUT", "cluster-backup/schedule", schedule)
    finish("cluster-backup/archives", {})
    if since("892288191"):
        (ALPHA / "data/pages/news.html").write_text("news\n")
        finish("cluster-backup/archives", {})
        sh(f"echo {PASSPHRASE} > {ALPHA}/passphrase")
        understudy(f"backup create {OUTPUT}/site.backup --passphrase-file passphrase")


def schedule_rehearsal():
    call("PUT", "rehearsals/schedules/nms", {"schedule": "0 4 1 1 *", "zone": "UTC"})


def save_answers(name, paths):
    answers = {}
    for path in paths.split():
        try:
            answers[path] = call("GET", path, headers=administrator)
        except OSError as e:
            print("not recorded:", e)
    (OUTPUT / name).write_text(json.dumps(answers, ensure_ascii=False, indent=1))


def dump_tables():
    dump = sh(f"""
        PGPASSWORD=$(cat {ALPHA}/data/databases/nms/nms/password) \
            /opt/understudy-test-tools/postgresql/bin/pg_dump -h {HOSTS["alpha"]} -U nms nms \
            --inserts --no-owner --no-privileges""")
    (OUTPUT / "services.sql").write_bytes(re.sub(rb"(?m)^\\(un)?restrict .*\n", b"", dump))


def journal_accounting():
    """Has RADIUS accept a record while there is no database, so that it stays in the journal."""
    key = next(ALPHA.glob("data/service-settings/radius/*key-file"), ALPHA / "settings/key")
    Path("/srv/radius.properties").write_text(f"""
        node.name=alpha
        radius.key-file={key}
        database.addresses=127.0.0.1:5432
        database.name=nms
        database.user=nms
        data.directory={next(ALPHA.rglob("last-policy")).parent}""")
    daemon = subprocess.Popen([UNDERSTUDY, "radius", "--config", "/srv/radius.properties"])
    until(lambda: account("127.0.0.1", "carol"))
    daemon.terminate()
    daemon.wait()


def pack(target):
    roots = {"": OUTPUT, "vault/": Path("/srv/vault")}
    roots.update({name + "/": Path("/srv/hosts", name) for name in ["alpha", "witness"]})
    with zipfile.ZipFile(target, "w", zipfile.ZIP_DEFLATED, compresslevel=9) as archive:
        archive.comment = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime()).encode()
        for prefix, root in roots.items():
            for file in sorted(root.rglob("*")):
                name = str(file.relative_to(root))
                if (file.is_file() or file.is_dir()) and not LEFT_OUT.match(name + "/"):
                    archive.write(file, prefix + name)


def record():
    members = start_members()
    group = add_groups()
    if since("f6451c41"):
        add_accounts()
        if release == "f481223b":
            back_up()  # It cannot leave out a database, so this comes before there is one.
        enable_services(group)
        await_standby("nms")
        for fill in [fill_radius, fill_devices, fill_licences, fill_presence]:
            fill()
    else:
        # 0.1 never finishes starting an instance without a service.
        group += "    services: [{ name: agent, kind: process, start: [sleep, infinity] }]\n"
        call("PUT", "configuration", group)
        until(lambda: send("GET", "instances/nms/active"))
    move("nms", "switchover", "beta")
    move("nms", "fallback", "alpha")
    await_standby("nms")
    if since("7a257fb2"):
        back_up()
        schedule_rehearsal()
    if since("f6451c41"):
        save_answers("service-answers.json", SERVICE_ANSWERS)
        dump_tables()
    time.sleep(5)
    save_answers("node-answers.json", NODE_ANSWERS)
    for name in ["beta", "alpha", "witness"]:
        stop(members[name])
    if since("f6451c41"):
        journal_accounting()


if __name__ == "__main__":
    if os.getpid() != 1:
        os.execvp("unshare", ["unshare", "--mount", "--net", "--uts", "--pid", "--kill-child",
                              "--mount-proc", sys.executable, *sys.argv])
    release, checkout = sys.argv[1:]
    path = os.environ["PATH"]
    os.environ.clear()
    os.environ.update(PATH=path, LANG="C.UTF-8", HOME="/srv")
    make_hosts(Path(checkout).resolve())
    record()
    pack(Path(__file__).resolve().with_name(release + ".zip"))
