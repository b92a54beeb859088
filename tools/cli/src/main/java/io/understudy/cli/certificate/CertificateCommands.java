package io.understudy.cli.certificate;

import io.understudy.cli.CommandGroup;
import io.understudy.cli.Console;
import picocli.CommandLine;

/** The commands about certificates, as they hang together. */
public final class CertificateCommands {

    /** Where REST keeps them. */
    static final String ALL = "/api/v1/certificates";

    private CertificateCommands() {}

    /** Adds them to the command itself. */
    public static void add(CommandLine line, Console console) {
        CommandLine certificates = new CommandLine(new CommandGroup());
        certificates.addSubcommand(new ShowCertificatesCommand(console));
        certificates.addSubcommand(new InstallCommand(console));
        certificates.addSubcommand(
                "back", new ClusterCertificateCommand(console, "DELETE", "/own"));
        certificates.addSubcommand(
                "renew", new ClusterCertificateCommand(console, "POST", "/renew"));
        line.addSubcommand("certificates", certificates);
    }
}
