package io.understudy.host.port;

import io.understudy.core.config.address.VirtualAddress;
import io.understudy.core.instance.InstanceName;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Listens at ports and guards all but the last, where a test can stop it. Reads one letter at a
 * time: l begins to renew a lease of 1 s, e ends it, c closes the gate; d says that addresses have
 * left, a that they come again, r that they refuse new connections.
 */
final class GateMain {

    /** Addresses that the host does not have. */
    static final List<VirtualAddress> LEFT =
            Stream.of("10.99.9.100/24 dev v0", "fd00:99:9::100/64 dev v0")
                    .map(text -> VirtualAddress.parse(text).orElseThrow())
                    .toList();

    private GateMain() {}

    /** Takes ports. */
    public static void main(String[] arguments) throws Exception {
        List<Integer> ports = Arrays.stream(arguments).map(Integer::valueOf).toList();
        List<ServerSocket> listeners = new ArrayList<>();
        for (int port : ports) {
            // Nobody accepts: what connects waits there.
            listeners.add(new ServerSocket(port, 4_000));
        }
        InstanceName nms = InstanceName.of("nms");
        boolean renewing = false;
        long until = System.nanoTime();
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        PortGate gate = HostPorts.open("test", System::nanoTime);
        gate.guard(nms, ports.subList(0, ports.size() - 1));
        while (end - System.nanoTime() > 0) {
            if (System.in.available() > 0) {
                int letter = System.in.read();
                renewing = letter == 'l' || renewing && letter != 'e';
                if (letter == 'r') {
                    gate.refuseNew(nms, LEFT.stream().map(VirtualAddress::address).toList());
                } else if (letter == 'e') {
                    until = System.nanoTime();
                } else if (letter == 'd') {
                    LEFT.forEach(gate.departures()::left);
                } else if (letter == 'a') {
                    LEFT.forEach(gate.departures()::comes);
                } else if (letter == 'c') {
                    gate.close();
                }
            }
            if (renewing) {
                until = System.nanoTime() + 1_000_000_000L;
            }
            long valid = until;
            gate.tick(i -> OptionalLong.of(valid));
            System.out.println("problem=" + gate.problem());
            LockSupport.parkNanos(20_000_000L);
        }
        for (ServerSocket listener : listeners) {
            listener.close();
        }
    }
}
