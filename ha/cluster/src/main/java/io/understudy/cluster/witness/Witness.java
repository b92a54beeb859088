package io.understudy.cluster.witness;

import io.understudy.cluster.member.NodeFileAddresses;
import io.understudy.cluster.member.Peering;
import io.understudy.cluster.membership.MembershipService;
import io.understudy.cluster.peer.Secret;
import io.understudy.cluster.votes.LeaseVotes;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.timing.Timers;
import io.understudy.os.io.ResourceStack;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;

/**
 * A running witness: votes on leases, on the ledger, the configuration and the event log, and
 * beats, so that of two nodes the one that lives can go on. Serves nothing itself.
 */
public final class Witness implements AutoCloseable {

    private static final Logger LOG = System.getLogger(Witness.class.getName());

    private final ResourceStack parts = new ResourceStack();
    private final CountDownLatch ended = new CountDownLatch(1);
    private final Peering peering;

    private Witness(NodeConfiguration node, Path data, Path secretFile) throws IOException {
        try {
            Secret secret = Secret.load(secretFile);
            // Opened first and so closed last: a refused port tells peers that nothing runs here.
            peering =
                    parts.add(
                            new Peering(
                                    node,
                                    data,
                                    secret,
                                    ProductVersion.current(),
                                    Timers.FAST,
                                    Witness::alarm));
            LeaseVotes votes = parts.add(LeaseVotes.of(node, data, secret, peering));
            MembershipService.serveAsWitness(peering);
            peering.start();
            votes.start();
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    /**
     * Starts a witness; returns when it answers the others.
     *
     * @param node its node file
     * @param data its data directory, not used by any other process
     * @param secretFile the cluster's secret
     * @throws IOException if a port cannot be bound or the data directory cannot be written
     * @throws io.understudy.cluster.peer.SecretException if the secret cannot be used
     */
    public static Witness start(NodeConfiguration node, Path data, Path secretFile)
            throws IOException {
        return new Witness(node, data, secretFile);
    }

    /** As {@link Peering#followAddresses}. */
    void followAddresses(NodeFileAddresses file) {
        peering.followAddresses(file);
    }

    /** Waits until the witness has ended. */
    public void awaitEnd() throws InterruptedException {
        ended.await();
    }

    private static void alarm(String sentence) {
        LOG.log(Level.ERROR, sentence);
    }

    /** Ends it in good order. */
    @Override
    public void close() {
        parts.close();
        ended.countDown();
    }
}
