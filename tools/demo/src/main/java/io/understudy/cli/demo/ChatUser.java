package io.understudy.cli.demo;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.util.BitSet;
import java.util.concurrent.atomic.AtomicLong;
import org.jivesoftware.smack.SmackException;
import org.jivesoftware.smack.XMPPException;
import org.jivesoftware.smack.filter.MessageWithBodiesFilter;
import org.jivesoftware.smack.filter.StanzaTypeFilter;
import org.jivesoftware.smack.packet.Message;
import org.jivesoftware.smack.tcp.XMPPTCPConnection;
import org.jivesoftware.smack.tcp.XMPPTCPConnectionConfiguration;
import org.jxmpp.jid.impl.JidCreate;

/** A chat user of the demo, on the Smack library. Only one thread sends. */
final class ChatUser {

    private static final System.Logger LOG = System.getLogger(ChatUser.class.getName());

    /** Held here because Smack would print a stack trace for each connection that a kill breaks. */
    private static final java.util.logging.Logger SMACK_LOG =
            java.util.logging.Logger.getLogger("org.jivesoftware");

    private static final long REPLY_MILLIS = 30_000;

    private final XMPPTCPConnection connection;
    private final AtomicLong acknowledged = new AtomicLong();
    private final AtomicLong received = new AtomicLong();
    private final AtomicLong duplicates = new AtomicLong();
    private final BitSet seen = new BitSet();
    private final String run;
    private int sent;

    /**
     * @param run starts each text, so that messages left by an earlier run of a kept demo are not
     *     counted
     */
    ChatUser(ChatLayout layout, String name, String run) throws IOException {
        this.run = run + " ";
        SMACK_LOG.setLevel(java.util.logging.Level.OFF);
        connection =
                new XMPPTCPConnection(
                        XMPPTCPConnectionConfiguration.builder()
                                .setXmppDomain(ChatLayout.DOMAIN)
                                .setHostAddress(
                                        InetAddress.getByName(layout.demo().serviceAddress()))
                                .setPort(layout.port())
                                .setUsernameAndPassword(
                                        name, Files.readString(layout.password(name)).strip())
                                .setResource("demo")
                                .setCustomX509TrustManager(layout.trust())
                                .build());
        connection.setReplyTimeout(REPLY_MILLIS);
        connection.addRequestAckPredicate(StanzaTypeFilter.MESSAGE);
        connection.addStanzaAcknowledgedListener(
                stanza -> {
                    if (stanza instanceof Message) {
                        acknowledged.incrementAndGet();
                    }
                });
        connection.addSyncStanzaListener(
                stanza -> receive(((Message) stanza).getBody()), MessageWithBodiesFilter.INSTANCE);
    }

    private synchronized void receive(String text) {
        if (text.matches(run + "\\d{1,7}")) {
            int number = Integer.parseInt(text.substring(run.length()));
            (seen.get(number) ? duplicates : received).incrementAndGet();
            seen.set(number);
        }
    }

    /** Signs in unless it is online, and returns whether it is now. */
    boolean connect() throws InterruptedException {
        try {
            if (!connection.isAuthenticated()) {
                connection.instantShutdown();
                connection.connect().login();
            }
            return true;
        } catch (SmackException | XMPPException | IOException | IllegalStateException e) {
            LOG.log(System.Logger.Level.DEBUG, "the chat server does not answer yet", e);
            return false;
        }
    }

    /** Sends the next message. After a broken connection Smack sends it again by itself. */
    void sendTo(String user) throws InterruptedException {
        try {
            connection.sendStanza(
                    connection
                            .getStanzaFactory()
                            .buildMessageStanza()
                            .ofType(Message.Type.chat)
                            .to(JidCreate.bareFromOrThrowUnchecked(user + "@" + ChatLayout.DOMAIN))
                            .setBody(run + ++sent)
                            .build());
        } catch (SmackException.NotConnectedException e) {
            LOG.log(System.Logger.Level.DEBUG, "the connection has just ended", e);
        }
    }

    long acknowledged() {
        return acknowledged.get();
    }

    long received() {
        return received.get();
    }

    long duplicates() {
        return duplicates.get();
    }
}
