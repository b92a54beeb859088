package io.understudy.host.guard;

import io.understudy.core.config.address.VirtualAddress;
import io.understudy.core.instance.InstanceName;
import io.understudy.host.port.HostPorts;
import io.understudy.os.process.ProcessId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A guard whose leases are renewed every 200 ms, for a minute or until it is given a letter. Prints
 * each deadline before the guard hears of it.
 */
final class GuardMain {

    private GuardMain() {}

    /** Takes its registry, the milliseconds to each deadline, and an address for each instance. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        long ahead = TimeUnit.MILLISECONDS.toNanos(Long.parseLong(arguments[1]));
        List<VirtualAddress> addresses =
                Arrays.stream(arguments)
                        .skip(2)
                        .map(text -> VirtualAddress.parse(text).orElseThrow())
                        .toList();
        Registry registry = new Registry(Path.of(arguments[0]));
        try (Guard guard =
                new Guard(
                        System::nanoTime,
                        () -> 0,
                        registry,
                        HostPorts.open("test", System::nanoTime))) {
            // The sentinel waits for the app server to end.
            guard.jvmStarted(ProcessId.of(ProcessHandle.current().pid()).orElseThrow());
            System.out.println("gate=" + guard.heardOnTheWire("").gate());
            guard.noted(
                    () -> {
                        for (int i = 0; i < addresses.size(); i++) {
                            guard.addresses().serve(instance(i), List.of(addresses.get(i)));
                        }
                    });
            for (int round = 0; round < 300 && System.in.available() == 0; round++) {
                long deadline = System.nanoTime() + ahead;
                System.out.println(deadline);
                for (int i = 0; i < addresses.size(); i++) {
                    guard.lease(instance(i), deadline);
                }
                Thread.sleep(200);
            }
        }
    }

    private static InstanceName instance(int number) {
        return InstanceName.of("nms" + number);
    }
}
