package io.understudy.cluster.heartbeat;

import io.understudy.cluster.peer.Secret;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.node.NodeName;
import io.understudy.core.peer.Contact;
import io.understudy.core.peer.MtuSearch;
import io.understudy.core.peer.Path;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Sends and answers the probes of {@link MtuSearch}, on the heartbeat's thread. An answer also
 * carries its sender's result, so that both nodes know both directions while TCP is stalled.
 */
final class MtuProbes {

    private static final System.Logger LOG = System.getLogger(MtuProbes.class.getName());

    private final NodeName self;
    private final long boot;
    private final MtuProbe.Codec codec;
    private final Datagrams datagrams;
    private final Collection<PeerTrack> peers;
    private final ByteBuffer buffer = ByteBuffer.allocate(MtuSearch.LARGEST);
    private long round;

    /**
     * @param peers a live view
     */
    MtuProbes(
            NodeConfiguration node,
            Secret secret,
            long boot,
            Datagrams datagrams,
            Collection<PeerTrack> peers) {
        this.self = node.name();
        this.boot = boot;
        this.codec = new MtuProbe.Codec(secret, node.clusterName());
        this.datagrams = datagrams;
        this.peers = peers;
        // A tunnel that compresses would let zeros pass.
        ThreadLocalRandom.current().nextBytes(buffer.array());
    }

    /** Probes a path with this MTU from now on. */
    void use(PeerTrack peer, Path path, int mtu) {
        MtuTrack track = peer.path(path).mtu();
        if (track == null) {
            peer.path(path).probe(new MtuTrack(self, peer.name(), mtu));
        } else if (track.search().mtu() != MtuSearch.of(mtu).mtu()) {
            track.restart(mtu);
        }
    }

    /** Begins the rounds that are due. */
    void sendDue(long now) {
        for (HeartbeatSockets line : datagrams.lines()) {
            for (PeerTrack peer : peers) {
                MtuTrack track = peer.path(line.path()).mtu();
                if (track != null) {
                    sendDue(line, peer, track, now);
                }
            }
        }
    }

    private void sendDue(HeartbeatSockets line, PeerTrack peer, MtuTrack track, long now) {
        if (peer.contact() != Contact.HEARD || !line.reaches(peer.name())) {
            track.restart(track.search().mtu());
        } else if (track.isDue(peer.facts().meanResponse().orElse(Duration.ZERO), now)) {
            track.begin(++round, now);
            for (int size : track.search().sizes()) {
                send(line, peer, false, round, size);
            }
        }
    }

    /** Takes a datagram if it is a probe or an answer, and returns whether it is. */
    boolean take(ByteBuffer datagram, Path path, InetAddress from, long now) {
        MtuProbe probe = codec.decode(datagram);
        if (probe == null) {
            return false;
        }
        for (PeerTrack peer : peers) {
            boolean current = probe.boot() == peer.boot() && probe.toBoot() == boot;
            if (current && peer.isAt(path, from) && peer.path(path).mtu() != null) {
                take(probe, peer, path, now);
            }
        }
        return true;
    }

    private void take(MtuProbe probe, PeerTrack peer, Path path, long now) {
        if (probe.answer()) {
            peer.path(path).mtu().answered(probe, now);
            return;
        }
        for (HeartbeatSockets line : datagrams.lines()) {
            if (line.path() == path && line.reaches(peer.name())) {
                send(line, peer, true, probe.round(), probe.size());
            }
        }
    }

    private void send(HeartbeatSockets line, PeerTrack peer, boolean answer, long id, int size) {
        MtuSearch own = peer.path(line.path()).mtu().search();
        codec.encode(
                new MtuProbe(answer, boot, peer.boot(), id, size, own.mtu(), own.limit()), buffer);
        if (!answer) {
            buffer.limit(size - line.headerBytes());
        }
        try {
            line.sendProbe(peer.name(), buffer);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "an MTU probe counts as lost", e);
        }
    }
}
