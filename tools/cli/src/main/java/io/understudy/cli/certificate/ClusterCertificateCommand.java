package io.understudy.cli.certificate;

import io.understudy.cli.Console;
import java.util.Map;
import picocli.CommandLine.Command;

/**
 * {@code understudy access certificates back} and {@code renew}: the nodes show the cluster's own.
 */
@Command
final class ClusterCertificateCommand extends ChangeCertificateCommand {

    private final String method;
    private final String path;

    /**
     * @param method by which REST does it
     * @param path where, below the certificates
     */
    ClusterCertificateCommand(Console console, String method, String path) {
        super(console);
        this.method = method;
        this.path = path;
    }

    @Override
    public Integer call() {
        return change(method, path, Map.of());
    }
}
