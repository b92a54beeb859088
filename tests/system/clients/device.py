"""One device of a user, on slixmpp over TCP. Arguments, input and output are as in device.mjs."""

import asyncio
import os
import sys
import uuid

import slixmpp
from slixmpp.exceptions import XMPPError

STANZA_ID = "{urn:xmpp:sid:0}stanza-id"
LOGIN_SECONDS = 20
host, port, domain, user, resource, room = sys.argv[1:7]


class Device(slixmpp.ClientXMPP):
    def __init__(self):
        super().__init__(f"{user}@{domain}/{resource}", os.environ["CHAT_PASSWORD"])
        self.ca_certs = os.environ["NODE_EXTRA_CA_CERTS"]
        self.unacknowledged = {}
        self.last_read = {}
        self.joined = False
        for number in ("0045", "0280", "0313"):
            self.register_plugin("xep_" + number)
        self.register_plugin("xep_0198", {"window": 1})
        self.register_plugin("xep_0199", {"keepalive": True, "interval": 1, "timeout": 30})
        self.add_event_handler("connected", self.on_connected)
        for event in ("session_start", "session_resumed", "disconnected"):
            self.add_event_handler(event, lambda _event: self.cancel_schedule("login"))
        self.add_event_handler("session_start", self.on_start)
        self.add_event_handler("session_resumed", self.on_resumed)
        self.add_event_handler("disconnected", self.on_disconnected)
        self.add_event_handler("stanza_acked", self.on_acknowledged)
        self.add_event_handler("message", report)
        self.add_event_handler("message_error", lambda error: print("refused", error))
        self.add_event_handler("carbon_sent", lambda copy: report(copy["carbon_sent"]))
        self.add_event_handler("carbon_received", lambda copy: report(copy["carbon_received"]))

    def on_connected(self, _event):
        # Pings begin with the session, so slixmpp would not notice that the address has moved.
        self.schedule("login", LOGIN_SECONDS, self.on_login_timeout)

    def on_login_timeout(self):
        print("login timed out")
        self.abort()

    async def on_start(self, _event):
        try:
            await self["xep_0280"].enable()
            self.send_presence()
            await self.read_archive(None)
            await self["xep_0045"].join_muc_wait(room, user, maxstanzas=0, timeout=60)
            await self.read_archive(room)
        except (XMPPError, asyncio.TimeoutError) as error:
            print("interrupted", repr(error))
            return
        self.joined = True
        for identifier in self.unacknowledged:
            self.transmit(identifier)
        print("online")

    def on_resumed(self, _event):
        self.joined = True

    def on_disconnected(self, _event):
        self.joined = False
        self.loop.call_later(1, self.reconnect_if_down)

    def reconnect_if_down(self):
        if self.transport is None:
            self.connect((host, int(port)))

    async def read_archive(self, archive):
        complete = False
        while not complete:
            page = {"max": 50}
            if archive in self.last_read:
                page["after"] = self.last_read[archive]
            answer = await self["xep_0313"].retrieve(jid=archive, rsm=page, timeout=30)
            for result in answer["mam"]["results"]:
                report(result["mam_result"]["forwarded"]["stanza"])
                self.last_read[archive] = result["mam_result"]["id"]
            complete = answer["mam_fin"].xml.get("complete") == "true"

    def on_acknowledged(self, stanza):
        if stanza.name == "message" and self.unacknowledged.pop(stanza["id"], None):
            print("acknowledged", stanza["body"])

    def transmit(self, identifier):
        to, text = self.unacknowledged[identifier]
        message = self.make_message(to, text, mtype="groupchat" if to == room else "chat")
        message["id"] = identifier
        message.send()

    async def read_input(self):
        while line := await self.loop.run_in_executor(None, sys.stdin.readline):
            identifier = str(uuid.uuid4())
            self.unacknowledged[identifier] = line.strip().split(" ", 1)
            if self.joined:
                self.transmit(identifier)


def report(message):
    if message["body"] and message["type"] != "error":
        print("got", message.xml.find(STANZA_ID).get("id"), message["body"])


device = Device()
device.connect((host, int(port)))
device.loop.run_until_complete(device.read_input())
