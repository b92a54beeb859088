package io.understudy.cli.publish;

import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.setup.OwnAddresses;
import io.understudy.core.config.address.IpAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code understudy instance publish example}: prints this host's configuration for BIRD or FRR.
 */
@Command(name = "example")
final class RouterExampleCommand implements Callable<Integer> {

    private static final long HIGHEST_AS = 4_294_967_294L;

    private final Console console;

    @Parameters(index = "0", paramLabel = "bird|frr", descriptionKey = "publish.daemon")
    private String daemon;

    @Option(names = "--address", paramLabel = "ADDRESS", required = true)
    private List<String> addresses;

    @Option(names = "--neighbor", paramLabel = "ADDRESS", required = true)
    private String neighbor;

    @Option(names = "--as", paramLabel = "NUMBER", defaultValue = "65001")
    private long localAs;

    @Option(names = "--neighbor-as", paramLabel = "NUMBER", defaultValue = "65000")
    private long neighborAs;

    @Option(names = "--router-id", paramLabel = "ADDRESS")
    private String routerId;

    RouterExampleCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        if (!List.of("bird", "frr").contains(daemon)) {
            throw console.failure(ExitCode.USAGE, "publish.unknown-daemon", daemon);
        }
        IpAddress router = parse("--neighbor", neighbor);
        List<IpAddress> routed = addresses.stream().map(text -> routed(text, router)).toList();
        RouterConfiguration configuration =
                new RouterConfiguration(
                        routed, routerId(router), asNumber(localAs), router, asNumber(neighborAs));
        console.out().print(daemon.equals("bird") ? configuration.bird() : configuration.frr());
        console.out().flush();
        return ExitCode.DONE;
    }

    private IpAddress routed(String text, IpAddress router) {
        IpAddress address =
                parse("--address", text.replaceFirst(router.isV6() ? "/128$" : "/32$", ""));
        if (address.isV6() != router.isV6()) {
            throw console.failure(ExitCode.USAGE, "publish.other-family", address, router);
        }
        return address;
    }

    /** A daemon that chose its own ID might take the routed address. */
    private IpAddress routerId(IpAddress router) {
        return Optional.ofNullable(routerId)
                .or(() -> OwnAddresses.towards(router.toString()))
                .flatMap(IpAddress::parse)
                .filter(address -> !address.isV6())
                .orElseThrow(() -> console.failure(ExitCode.USAGE, "publish.no-router-id", router));
    }

    private IpAddress parse(String option, String text) {
        return IpAddress.parse(text.strip())
                .filter(IpAddress::isHost)
                .orElseThrow(
                        () -> console.failure(ExitCode.USAGE, "publish.no-address", option, text));
    }

    private long asNumber(long number) {
        if (number < 1 || number > HIGHEST_AS) {
            throw console.failure(
                    ExitCode.USAGE,
                    "publish.no-as",
                    Long.toString(number),
                    Long.toString(HIGHEST_AS));
        }
        return number;
    }
}
