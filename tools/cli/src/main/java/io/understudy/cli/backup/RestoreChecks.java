package io.understudy.cli.backup;

import io.understudy.backup.archive.BackupManifest;
import io.understudy.backup.archive.RestorePlan;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.core.config.address.ConfiguredAddress;
import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.node.NodeFile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds out which node this host is to be, and whether the old cluster is really gone. */
record RestoreChecks(Console console, RestorePlan plan) {

    private static final int CONNECT_MILLIS = 1500;

    /** Returns the named node, or the first whose address this host has. */
    BackupManifest.Host chooseNode(Optional<String> name) throws IOException {
        for (BackupManifest.Host host : plan.hosts()) {
            if (name.map(host.name()::equals).orElse(true) && isLocal(address(host))) {
                return host;
            }
        }
        throw console.failure(
                ExitCode.FAILED,
                "archive.no-address",
                plan.hosts().stream()
                        .filter(host -> name.map(host.name()::equals).orElse(true))
                        .map(host -> host.name() + " (" + address(host) + ")")
                        .reduce((one, other) -> one + ", " + other)
                        .orElseGet(name::orElseThrow));
    }

    void requireDirectAddress(BackupManifest.Host host) throws IOException {
        String direct = host.properties().get("node.direct-address");
        if (direct != null && !isLocal(direct)) {
            throw console.failure(ExitCode.FAILED, "archive.no-direct-address", direct);
        }
    }

    private static String address(BackupManifest.Host host) {
        return host.properties().get("node.address");
    }

    private static boolean isLocal(String address) throws IOException {
        InetAddress parsed = InetAddress.getByName(address);
        return parsed.isLoopbackAddress() || NetworkInterface.getByInetAddress(parsed) != null;
    }

    /** Refuses while an old node answers. A surviving witness alone serves nothing. */
    void requireOldNodesDown() {
        NodeConfiguration old =
                NodeFile.read(plan.manifest().hosts().get(0).properties()).orThrow();
        Set<String> nodes = new HashSet<>();
        plan.hosts().forEach(host -> nodes.add(host.name()));
        for (InstanceConfiguration instance : plan.instances()) {
            nodes.addAll(List.of(instance.home().value(), instance.backup().value()));
        }
        for (NodeConfiguration.Member member : old.members()) {
            if (nodes.contains(member.name().value())
                    && answers(member.address(), old.peerPort())) {
                throw console.failure(
                        ExitCode.FAILED, "archive.live", member.name(), member.address());
            }
        }
    }

    private static boolean answers(String address, int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address, port), CONNECT_MILLIS);
            return true;
        } catch (IOException down) {
            return false;
        }
    }

    /** Prints what the operator has to see to before the services work. */
    void printAdvice() {
        plan.instances().stream()
                .flatMap(instance -> instance.services().stream())
                .flatMap(service -> service.start().stream().limit(1))
                .filter(program -> program.startsWith("/") && !Files.exists(Path.of(program)))
                .distinct()
                .forEach(program -> console.say("archive.no-program", program));
        Set<IpAddress> before = plan.formerVirtualAddresses();
        plan.instances().stream()
                .flatMap(instance -> instance.virtualAddresses().stream())
                .map(ConfiguredAddress::address)
                .filter(address -> !before.contains(address))
                .forEach(address -> console.say("archive.new-address", address));
    }
}
