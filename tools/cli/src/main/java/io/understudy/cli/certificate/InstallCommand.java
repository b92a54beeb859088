package io.understudy.cli.certificate;

import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.core.config.parse.SavedText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code understudy access certificates install}: gives the nodes a certificate of one's own. */
@Command(name = "install")
final class InstallCommand extends ChangeCertificateCommand {

    /** More is no certificate, and the node would not take it. */
    private static final int MOST_BYTES = 256 * 1024;

    private static final int DER_SEQUENCE = 0x30;

    @Parameters(arity = "1..*", paramLabel = "FILE", descriptionKey = "CERTIFICATE")
    private List<Path> files;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            descriptionKey = "certificates.password-file")
    private Path passwordFile;

    InstallCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        Map<String, String> body = new LinkedHashMap<>();
        StringBuilder pem = new StringBuilder();
        for (Path file : files) {
            byte[] content = read(file, "certificates.unreadable");
            if (!isBinary(content)) {
                pem.append(SavedText.readAll(content)).append('\n');
            } else if (body.put("pkcs12", Base64.getEncoder().encodeToString(content)) != null) {
                throw console.failure(ExitCode.USAGE, "certificates.two-binary", file);
            }
        }
        body.put("pem", pem.toString());
        // An older node refuses fields that it does not know, so none is sent without need.
        if (body.containsKey("pkcs12") || pem.indexOf("ENCRYPTED") >= 0) {
            body.put("password", password());
        }
        return change("PUT", "/own", body);
    }

    /** PKCS #12 begins with an ASN.1 sequence whose length is in the long or indefinite form. */
    private static boolean isBinary(byte[] content) {
        return content.length > 1 && content[0] == DER_SEQUENCE && (content[1] & 0xf8) == 0x80;
    }

    /** Never an argument, which every user of the host could read. */
    private String password() {
        if (passwordFile != null) {
            byte[] content = read(passwordFile, "certificates.password-unreadable");
            return SavedText.password(content)
                    .value()
                    .orElseThrow(
                            () ->
                                    console.failure(
                                            ExitCode.USAGE, "certificates.password-unreadable"));
        }
        java.io.Console terminal = System.console();
        char[] typed =
                terminal == null
                        ? null
                        : terminal.readPassword(
                                "%s ", console.messages().text("certificates.password"));
        return typed == null ? "" : new String(typed);
    }

    /** Reads a file, or a pipe such as /dev/stdin. */
    private byte[] read(Path file, String failure) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] content = in.readNBytes(MOST_BYTES + 1);
            if (content.length <= MOST_BYTES) {
                return content;
            }
        } catch (IOException unreadable) {
            // Said below.
        }
        throw console.failure(ExitCode.USAGE, failure, file);
    }
}
