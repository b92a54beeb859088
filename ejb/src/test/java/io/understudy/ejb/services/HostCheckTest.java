package io.understudy.ejb.services;

import static io.understudy.ejb.services.ServiceType.LICENCES;
import static io.understudy.ejb.services.ServiceType.RADIUS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.understudy.aaa.server.RadiusSettings;
import io.understudy.core.config.parse.Problem;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The generated files, as the services' own parsers read them. */
class HostCheckTest {

    private static final String NETWORK = "127.91.7";

    private final GroupLayout layout = Sites.layout(NETWORK, "");

    @TempDir Path data;

    @Test
    void aPortInUseIsNamedWithNodeAndProcessUnlessTheServiceHasIt() throws IOException {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getByName(NETWORK + ".100"))) {
            StoredService service =
                    service(LICENCES, Map.of("licences.port", "" + other.getLocalPort()));

            Problem problem = problems(LICENCES, service, false).get(0);

            assertEquals("licences.port", problem.field());
            assertEquals(
                    "TCP port %d is in use on alpha (process java, %d)"
                            .formatted(other.getLocalPort(), ProcessHandle.current().pid()),
                    problem.problem().toString());

            new ServiceFiles(LICENCES, service, layout, data)
                    .writeTo(ServiceFiles.directory(data, LICENCES));
            assertEquals(List.of(), problems(LICENCES, service, true));
        }
    }

    @Test
    void whatTheParserRejectsIsReportedUnderItsKey() throws IOException {
        Map<String, String> wrong =
                Map.of(
                        "radius.auth-port", "70000",
                        "tacacs.port", "8080",
                        "radius.tls-max-version", "1.1",
                        "radius.proxy-file", "realms: 7\n",
                        "radius.dictionary-directory", data.resolve("absent").toString());
        for (Map.Entry<String, String> setting : wrong.entrySet()) {
            List<Problem> problems =
                    problems(RADIUS, service(RADIUS, Map.ofEntries(setting)), false);

            assertEquals(List.of(setting.getKey()), problems.stream().map(Problem::field).toList());
        }
        assertFalse(Files.exists(ServiceFiles.root(data).resolve("check")));
    }

    @Test
    void valuesReachTheServiceUnchangedInPrivateFiles() throws IOException {
        String reader = "CN=Li\\, 伟,DC=example,DC=com";
        StoredService service =
                service(
                        RADIUS,
                        Map.of(
                                "directory.servers", "ldaps://dc.example.com",
                                "directory.base", "DC=example,DC=com",
                                "directory.groups", "CN=Staff,DC=example,DC=com -> staff",
                                "directory.reader", reader,
                                "directory.password-file", "a #secret ${word}\n"));
        Path directory = ServiceFiles.directory(data, RADIUS);

        new ServiceFiles(RADIUS, service, layout, data).writeTo(directory);

        var account =
                RadiusSettings.read(
                                directory.resolve("radius.properties"),
                                Map.of("UNDERSTUDY_DATABASE_1_NAME", "radius"),
                                "alpha")
                        .directory()
                        .orElseThrow()
                        .reader()
                        .orElseThrow();
        assertEquals(reader, account.name());
        assertEquals("a #secret ${word}\n", Files.readString(account.passwordFile()));
        assertEquals(
                "rw-------",
                PosixFilePermissions.toString(
                        Files.getPosixFilePermissions(account.passwordFile())));

        ServiceFiles without = new ServiceFiles(RADIUS, service(RADIUS, Map.of()), layout, data);
        assertFalse(without.areIn(directory));
        without.writeTo(directory);
        assertFalse(Files.exists(account.passwordFile()));
    }

    private List<Problem> problems(ServiceType type, StoredService service, boolean running)
            throws IOException {
        return new HostCheck(layout.node(), data).problems(type, service, layout, running);
    }

    private static StoredService service(ServiceType type, Map<String, String> settings) {
        return StoredService.NONE
                .at(new Placement("one", List.of("one")))
                .withSettings(settings)
                .withSetting(type.keySetting(), Sites.KEY);
    }
}
