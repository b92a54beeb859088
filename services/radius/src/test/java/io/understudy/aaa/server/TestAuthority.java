package io.understudy.aaa.server;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** An authority of a test, with the certificates that it signs, as files {@code NAME.pem}. */
final class TestAuthority {

    /** The extension for a user principal name, up to the name. */
    static final String UPN = "subjectAltName=otherName:1.3.6.1.4.1.311.20.2.3;UTF8:";

    private final Path directory;
    private final String name;

    TestAuthority(Path directory, String name) throws Exception {
        this.directory = directory;
        this.name = name;
        make(name, name, "CA:TRUE", List.of());
    }

    /**
     * Makes a certificate and its key, {@code NAME.key}.
     *
     * @param subject a common name, or a whole subject like {@code /O=example}
     */
    void sign(String file, String subject) throws Exception {
        make(file, subject, "CA:FALSE", List.of("-CA", name + ".pem", "-CAkey", name + ".key"));
    }

    /** As {@link #sign}, but the certificate expired yesterday. */
    void signExpired(String file, String subject) throws Exception {
        make(file, subject, "CA:FALSE", List.of());
        run(
                List.of(
                        "openssl x509 -in %1$s.pem -out %1$s.pem -clrext -days 0 -CA %2$s.pem -CAkey %2$s.key"
                                .formatted(file, name)
                                .split(" ")));
    }

    /** As {@link #sign}, with an extension in OpenSSL's notation. */
    void signWith(String file, String subject, String extension) throws Exception {
        make(
                file,
                subject,
                "CA:FALSE",
                List.of("-CA", name + ".pem", "-CAkey", name + ".key", "-addext", extension));
    }

    private void make(String file, String subject, String kind, List<String> by) throws Exception {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "openssl",
                                "req",
                                "-x509",
                                "-nodes",
                                "-utf8",
                                "-days",
                                "2",
                                "-subj",
                                subject.startsWith("/") ? subject : "/CN=" + subject,
                                "-keyout",
                                file + ".key",
                                "-out",
                                file + ".pem",
                                "-addext",
                                "basicConstraints=critical," + kind));
        // Servers mostly have RSA keys; EC keys are much faster to generate.
        command.addAll(
                file.equals("server")
                        ? List.of("-newkey", "rsa:2048")
                        : List.of("-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256"));
        command.addAll(by);
        run(command);
    }

    /** Creates an intermediate CA below this one. */
    TestAuthority intermediate(String file) throws Exception {
        TestAuthority below = new TestAuthority(directory, file);
        make(file, file, "CA:TRUE", List.of("-CA", name + ".pem", "-CAkey", name + ".key"));
        return below;
    }

    /** Serves the CRL on loopback. */
    HttpServer serveCrl() throws IOException {
        HttpServer web = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        web.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        exchange.sendResponseHeaders(200, 0);
                        Files.copy(directory.resolve(name + ".crl"), exchange.getResponseBody());
                    }
                });
        web.start();
        return web;
    }

    /** Returns the extension that names it, after an LDAP address as in Active Directory. */
    static String distributionPoint(HttpServer web) {
        return "crlDistributionPoints=URI:ldap:///CN=%s?certificateRevocationList,URI:http://127.0.0.1:%d/Campus%%20CA.crl"
                .formatted("x".repeat(220), web.getAddress().getPort());
    }

    /** Revokes a certificate; the next CRL lists it. */
    void revoke(String file) throws Exception {
        ca("-revoke", file + ".pem");
    }

    /** Writes the CRL {@code NAME.crl} as PEM, with further options of {@code openssl ca}. */
    void publishCrl(String... options) throws Exception {
        List<String> all = new ArrayList<>(List.of("-gencrl", "-out", name + ".crl"));
        all.addAll(List.of(options));
        ca(all.toArray(String[]::new));
    }

    private void ca(String... options) throws Exception {
        Path index = directory.resolve(name + ".index");
        if (!Files.exists(index)) {
            Files.createFile(index);
        }
        Files.writeString(
                directory.resolve("ca.conf"),
                """
                [ca]
                default_ca = own
                [own]
                database = %1$s.index
                certificate = %1$s.pem
                private_key = %1$s.key
                default_md = sha256
                default_crl_days = 30
                """
                        .formatted(name));
        List<String> command = new ArrayList<>(List.of("openssl", "ca", "-config", "ca.conf"));
        command.addAll(List.of(options));
        run(command);
    }

    private void run(List<String> command) throws Exception {
        Path said = directory.resolve("openssl.log");
        int status =
                new ProcessBuilder(command)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(said.toFile())
                        .start()
                        .waitFor();
        if (status != 0) {
            throw new IOException(Files.readString(said));
        }
    }
}
