"""Logs in by TACACS+ ASCII. Scapy encodes the packets and decodes the replies.

Usage: tacacs-login.py PORT SECRET USER ANSWER...
Prints the status and the message of each reply.
"""
import socket
import sys

from scapy.contrib import tacacs

tacacs.SECRET = sys.argv[2]
bodies = [tacacs.TacacsAuthenticationStart(authen_type=1, user=sys.argv[3])]
bodies += [tacacs.TacacsAuthenticationContinue(user_msg=answer, flags=0) for answer in sys.argv[4:]]
with socket.create_connection(("127.0.0.1", int(sys.argv[1])), timeout=30) as connection:
    stream = connection.makefile("rb")
    for index, body in enumerate(bodies):
        request = tacacs.TacacsHeader(type=1, seq=2 * index + 1, session_id=7) / body
        connection.sendall(bytes(request))
        header = stream.read(12)
        reply = tacacs.TacacsHeader(header + stream.read(int.from_bytes(header[8:], "big")))
        print(reply.status, reply.server_msg.decode())
