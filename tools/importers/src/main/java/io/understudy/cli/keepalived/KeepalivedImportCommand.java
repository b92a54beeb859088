package io.understudy.cli.keepalived;

import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.cli.keepalived.Addresses.Subnets;
import io.understudy.cli.text.Wrapping;
import io.understudy.cluster.document.YamlDocument;
import io.understudy.core.config.address.ConfiguredAddress;
import io.understudy.core.config.groupfile.ValidationContext;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.node.NodeName;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code understudy config import keepalived}: writes a group file to standard output, and what it
 * left out or changed to standard error. It contacts no node and runs no script.
 */
@Command(name = "keepalived")
public final class KeepalivedImportCommand implements Callable<Integer> {

    private static final int WIDTH = 78;

    private final Console console;

    @Parameters(index = "0", paramLabel = "FILE", descriptionKey = "keepalived.file")
    private Path file;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "PEER_FILE",
            descriptionKey = "keepalived.peer-file")
    private Path peerFile;

    @Option(names = "--nodes", paramLabel = "NODE", split = ",", defaultValue = "alpha,beta")
    private List<String> nodes;

    @Option(names = "--group", paramLabel = "NAME", defaultValue = "keepalived")
    private String group;

    @Option(names = "--config-id", paramLabel = "ID", split = ",")
    private List<String> configIds = List.of();

    @Option(names = "--subnet", paramLabel = "CIDR", split = ",")
    private List<String> subnets = List.of();

    public KeepalivedImportCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        List<String> ids = configIds.isEmpty() ? nodes : configIds;
        if (nodes.size() != 2
                || nodes.get(0).equalsIgnoreCase(nodes.get(1))
                || !nodes.stream().allMatch(NodeName::isValid)) {
            throw console.failure(ExitCode.USAGE, "keepalived.error.pair", "--nodes");
        } else if (ids.size() != 2) {
            throw console.failure(ExitCode.USAGE, "keepalived.error.pair", "--config-id");
        }
        Report report = new Report(ids);
        String yaml;
        try {
            yaml = convert(ids, report);
        } catch (ConfigException e) {
            throw e.toFailure(console);
        }
        List<Problem> problems = YamlDocument.groups(yaml, ValidationContext.unknown()).problems();
        if (!problems.isEmpty()) {
            throw failure("keepalived.error.invalid", console.told(problems));
        }
        Wrapping.wrap(console.messages().text("keepalived.header"), WIDTH)
                .forEach(line -> console.out().println("# " + line));
        console.out().print(yaml);
        console.out().flush();
        report.lines(console).forEach(console.err()::println);
        console.err().flush();
        return ExitCode.DONE;
    }

    private String convert(List<String> ids, Report report) {
        Subnets known = new Subnets(subnets.stream().map(this::subnet).toList(), localSubnets());
        ConfigReader reader = new ConfigReader();
        List<VrrpService> first =
                VrrpService.all(reader.parse(file, ids.get(0), report), known, report);
        Statement peer = reader.parse(peerFile == null ? file : peerFile, ids.get(1), report);
        List<VrrpService> second = VrrpService.all(peer, known, report);
        if (first.isEmpty()) {
            throw failure("keepalived.error.empty", report.lines(console));
        }
        GroupBuilder builder = new GroupBuilder(nodes.stream().map(NodeName::of).toList(), report);
        return YamlDocument.write(builder.build(group, first, second));
    }

    private ConfiguredAddress subnet(String text) {
        return ConfiguredAddress.parse(text)
                .orElseThrow(
                        () -> console.failure(ExitCode.USAGE, "keepalived.error.subnet", text));
    }

    /** Returns this host's subnets, without host routes such as keepalived's own addresses. */
    private static List<ConfiguredAddress> localSubnets() {
        try {
            return NetworkInterface.networkInterfaces()
                    .flatMap(card -> card.getInterfaceAddresses().stream())
                    .flatMap(address -> localSubnet(address).stream())
                    .toList();
        } catch (SocketException e) {
            // The report then says that the prefix lengths are guessed.
            return List.of();
        }
    }

    private static Optional<ConfiguredAddress> localSubnet(InterfaceAddress local) {
        String address = local.getAddress().getHostAddress().replaceAll("%.*", "");
        return ConfiguredAddress.parse(address + "/" + local.getNetworkPrefixLength())
                .filter(subnet -> subnet.prefix() < subnet.address().bits());
    }

    private Failure failure(String key, List<String> details) {
        return new Failure(
                ExitCode.FAILED,
                console.messages().text(key, file),
                console.messages().text(key + ".next"),
                details);
    }
}
