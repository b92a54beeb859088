package io.understudy.cli.certificate;

import io.understudy.cli.CommandGroup;
import io.understudy.cli.Console;
import picocli.CommandLine;

/** The commands about certificates, as they hang together. */
public final class CertificateCommands {

    /** Where REST keeps them. */
    static final String ALL = "/api/v1/certificates";

    private CertificateCommands() {}

    /** Returns the command with its subcommands. */
    public static CommandLine create(Console console) {
        CommandLine certificates = new CommandLine(new CommandGroup());
        certificates.addSubcommand(new ShowCertificatesCommand(console));
        certificates.addSubcommand(new InstallCommand(console));
        certificates.addSubcommand(
                "back", new ClusterCertificateCommand(console, "DELETE", "/own"));
        certificates.addSubcommand(
                "renew", new ClusterCertificateCommand(console, "POST", "/renew"));
        return certificates;
    }
}
