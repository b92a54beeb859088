"""Writes numbered entries to five servers until it is killed, and prints the acknowledged ones.

usage: writers.py PREFIX MAIL BIND LDAP REDIS SQLITE (the last five are addresses)
"""

import itertools
import os
import smtplib
import socket
import struct
import sys
import threading
import time

PASSWORD = b"of-this-test"


def ask(address, port, request, kind=socket.SOCK_STREAM, answers=1):
    with socket.socket(type=kind) as server:
        server.settimeout(3)
        server.connect((address, port))
        for part in request[:answers]:
            server.sendall(part)
            answer = server.recv(4096)
        return answer


def mail(address, word):
    with smtplib.SMTP(address, local_hostname="client.example.org", timeout=3) as server:
        text = f"Subject: {word}\r\n\r\nText"
        return not server.sendmail("bob@example.net", "sales@example.org", text)


def bind(address, word):
    """Adds a TXT record (RFC 2136)."""
    zone = b"\x07example\x03org\x00"
    name = bytes([len(word)]) + word.encode() + zone
    record = name + struct.pack("!HHIH", 16, 1, 60, 2) + b"\x01x"
    update = struct.pack("!6H", 1, 5 << 11, 1, 0, 1, 0) + zone + struct.pack("!HH", 6, 1) + record
    return ask(address, 53, [update], socket.SOCK_DGRAM)[3] & 15 == 0


def ber(tag, *parts):
    content = b"".join(parts)
    return bytes([tag, len(content)]) + content


def ldap(address, word):
    """Binds, and adds an entry (RFC 4511)."""
    login = ber(0x60, ber(2, b"\3"), ber(4, b"cn=admin,dc=example,dc=org"), ber(0x80, PASSWORD))
    kind = ber(0x30, ber(4, b"objectClass"), ber(0x31, ber(4, b"organizationalUnit")))
    add = ber(0x68, ber(4, f"ou={word},dc=example,dc=org".encode()), ber(0x30, kind))
    requests = [ber(0x30, ber(2, b"\1"), login), ber(0x30, ber(2, b"\2"), add)]
    return ask(address, 389, requests, answers=2)[5:10] == b"\x69\x07\x0a\x01\x00"


def redis(address, word):
    requests = [b"AUTH " + PASSWORD + b"\r\n", f"SET {word} x\r\n".encode()]
    return ask(address, 6379, requests, answers=2) == b"+OK\r\n"


def sqlite(address, word):
    return ask(address, 7100, [word.encode() + b"\n"]) == b"stored\n"


def keep_writing(write, address):
    for number in itertools.count():
        word = f"{sys.argv[1]}{write.__name__}{number}"
        try:
            if write(address, word):
                os.write(1, word.encode() + b"\n")
        except (OSError, IndexError):
            pass
        time.sleep(0.05)


for writer in zip((mail, bind, ldap, redis, sqlite), sys.argv[2:]):
    threading.Thread(target=keep_writing, args=writer).start()
