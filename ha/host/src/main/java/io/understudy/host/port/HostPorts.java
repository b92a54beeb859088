package io.understudy.host.port;

import io.understudy.core.config.address.IpAddress;
import io.understudy.host.address.Sockets;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/** This host's nf_tables, as far as this process may use them. */
public final class HostPorts {

    private static final System.Logger LOG = System.getLogger(HostPorts.class.getName());

    private HostPorts() {}

    /**
     * Opens the line to the kernel; where it is refused, the gate says so once it is used.
     *
     * @param node whose table it is: several may run on one host
     */
    public static PortGate open(String node, LongSupplier nanos) {
        PortGate gate = new PortGate(kernel(node), nanos);
        gate.probe();
        return gate;
    }

    /** Removes what an earlier run of the node left closed; nothing happens where nothing is. */
    public static void clear(String node) {
        try (PortKernel kernel = kernel(node)) {
            kernel.clear();
            ConnectionHold.clear(node);
            UdpReplies.clear(node);
            RootOnlyPort.clear(node);
        } catch (IOException e) {
            // Who may not change rules has left none.
            LOG.log(System.Logger.Level.DEBUG, "clearing ports", e);
        }
    }

    private static PortKernel kernel(String node) {
        try {
            return new Nftables(Sockets.load(), node);
        } catch (IOException | LinkageError e) {
            return new Refusing(String.valueOf(e.getMessage()));
        }
    }

    private record Refusing(String why) implements PortKernel {
        @Override
        public void guard(Set<Integer> guarded) throws IOException {
            throw new IOException(why);
        }

        @Override
        public void open(Map<Integer, Long> millis) throws IOException {
            throw new IOException(why);
        }

        @Override
        public void refuse(Map<IpAddress, Long> millis, Set<IpAddress> alsoNew) throws IOException {
            throw new IOException(why);
        }

        @Override
        public void clear() {
            // Never made.
        }

        @Override
        public void close() {
            // Never opened.
        }
    }
}
