package io.understudy.cluster.join;

import io.understudy.cluster.join.JoinLine.Claim;
import io.understudy.cluster.join.JoinLine.Done;
import io.understudy.cluster.join.JoinLine.Offer;
import io.understudy.cluster.join.JoinLine.Place;
import io.understudy.cluster.join.JoinLine.Welcome;
import io.understudy.cluster.tls.MemberTls;
import io.understudy.core.join.JoinCode;
import io.understudy.core.join.OpenSeat;
import io.understudy.core.node.NodeName;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Map;

/** The side of the host that becomes a member: it writes nothing before both have proven. */
public final class Joining implements AutoCloseable {

    /** Its certificate needs a name before it has one. */
    private static final NodeName NEWCOMER = NodeName.of("newcomer");

    private static final int CONNECT_MILLIS = 5_000;
    private static final int SPEAKING_MILLIS = 15_000;

    private final Socket plain = new Socket();
    private final JoinLine line;
    private final Offer offer;

    /**
     * Calls the host that invites.
     *
     * @throws io.understudy.cluster.tls.MemberTls.StrangerException if it has another code
     * @throws IOException if it cannot be reached
     */
    public Joining(InetSocketAddress at, JoinCode code) throws IOException {
        // Takes seconds on a busy host, and the other end does not wait for long.
        MemberTls proof = JoinLine.proof(code, NEWCOMER);
        try {
            plain.connect(at, CONNECT_MILLIS);
            plain.setSoTimeout(SPEAKING_MILLIS);
            this.line = JoinLine.call(proof, plain);
            this.offer = line.hear(Offer.class);
        } catch (IOException | RuntimeException e) {
            plain.close();
            throw e;
        }
    }

    /** Returns the name of the cluster. */
    public String cluster() {
        return offer.cluster();
    }

    /** Returns the members that it waits for, their node files still empty. */
    public List<OpenSeat> seats() {
        return offer.places().stream()
                .map((Place p) -> new OpenSeat(p.name(), p.role(), p.address(), Map.of()))
                .toList();
    }

    /**
     * What a new member is told.
     *
     * @param nodeFile its properties
     * @param secret the content of the cluster's secret file
     * @param files restored from a cluster backup; otherwise empty
     */
    public record Membership(Map<String, String> nodeFile, String secret, List<HostFile> files) {}

    /**
     * Takes a seat.
     *
     * @throws IOException also if somebody else has taken it
     */
    public Membership take(String name) throws IOException {
        line.say(new Claim(name));
        Welcome welcome = line.hear(Welcome.class);
        if (welcome.refusal() != null) {
            throw new IOException(welcome.refusal());
        }
        return new Membership(welcome.nodeFile(), welcome.secret(), welcome.files());
    }

    /** Says that everything is on disk; the seat is taken from then on. */
    public void done(String name) throws IOException {
        line.say(new Done(name));
        line.hear(Done.class);
    }

    @Override
    public void close() throws IOException {
        plain.close();
    }
}
