package io.understudy.presence.bench;

import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jivesoftware.smack.SmackException;
import org.jivesoftware.smack.XMPPException;
import org.jivesoftware.smack.filter.MessageWithBodiesFilter;
import org.jivesoftware.smack.filter.StanzaTypeFilter;
import org.jivesoftware.smack.packet.Message;
import org.jivesoftware.smack.roster.Roster;
import org.jivesoftware.smack.tcp.XMPPTCPConnection;
import org.jivesoftware.smack.tcp.XMPPTCPConnectionConfiguration;
import org.jxmpp.jid.BareJid;
import org.jxmpp.jid.impl.JidCreate;

/**
 * A user with the library Smack, which resumes and repeats messages by itself at each new login.
 */
public final class SmackUser implements AutoCloseable {

    static {
        // One of its assertions fails for every attribute of an element that it does not know.
        SmackUser.class.getClassLoader().setPackageAssertionStatus("org.jivesoftware", false);
    }

    /** The texts that have come, in their order. */
    public final List<String> received = new CopyOnWriteArrayList<>();

    /** The texts that a server has acknowledged. */
    public final Set<String> acknowledged = ConcurrentHashMap.newKeySet();

    private final XMPPTCPConnection connection;
    private final Roster roster;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

    /** Logs in, and lets everybody see its presence who asks. */
    public SmackUser(ChatSite site, String name, String address, int port) throws Exception {
        connection =
                new XMPPTCPConnection(
                        XMPPTCPConnectionConfiguration.builder()
                                .setXmppDomain(ChatSite.DOMAIN)
                                .setHostAddress(InetAddress.getByName(address))
                                .setPort(port)
                                .setUsernameAndPassword(name, ChatSite.PASSWORD)
                                .setCustomX509TrustManager(site.trust())
                                .build());
        connection.setReplyTimeout(TimeUnit.SECONDS.toMillis(30));
        connection.addRequestAckPredicate(StanzaTypeFilter.MESSAGE);
        connection.addStanzaAcknowledgedListener(
                stanza -> {
                    if (stanza instanceof Message message) {
                        acknowledged.add(message.getBody());
                    }
                });
        connection.addSyncStanzaListener(
                stanza -> received.add(((Message) stanza).getBody()),
                MessageWithBodiesFilter.INSTANCE);
        roster = Roster.getInstanceFor(connection);
        roster.setSubscriptionMode(Roster.SubscriptionMode.accept_all);
        connection.connect().login();
        timer.scheduleWithFixedDelay(this::stayOnline, 1, 1, TimeUnit.SECONDS);
    }

    /**
     * Smack's own ReconnectionManager gives up when a connection breaks in the middle of a login.
     */
    private void stayOnline() {
        try {
            if (!connection.isAuthenticated()) {
                connection.instantShutdown();
                connection.connect().login();
            }
        } catch (SmackException | XMPPException | IOException | IllegalStateException e) {
            System.getLogger(SmackUser.class.getName())
                    .log(System.Logger.Level.INFO, "it is tried again: {0}", e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static BareJid address(String name) {
        return JidCreate.bareFromOrThrowUnchecked(name + "@" + ChatSite.DOMAIN);
    }

    /** Sends a text; returns false while it is offline. */
    public boolean send(String to, String text) throws InterruptedException {
        // Smack would write it into the next stream's negotiation.
        if (!connection.isAuthenticated()) {
            return false;
        }
        try {
            connection.sendStanza(
                    connection
                            .getStanzaFactory()
                            .buildMessageStanza()
                            .ofType(Message.Type.chat)
                            .to(address(to))
                            .setBody(text)
                            .build());
            return true;
        } catch (SmackException.NotConnectedException offline) {
            return false;
        }
    }

    /** Asks to see a user's presence. */
    public void subscribe(String name) throws Exception {
        roster.sendSubscriptionRequest(address(name));
    }

    /** Returns how many sessions of a user are shown as there. */
    public int sees(String name) {
        return connection.isAuthenticated()
                ? roster.getAvailablePresences(address(name)).size()
                : -1;
    }

    @Override
    public void close() {
        timer.shutdownNow();
        connection.disconnect();
    }
}
