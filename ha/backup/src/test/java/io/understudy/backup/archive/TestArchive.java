package io.understudy.backup.archive;

import io.understudy.cluster.configuration.ConfigurationVersion;
import io.understudy.cluster.configuration.Document;
import io.understudy.cluster.join.HostFile;
import io.understudy.cluster.peer.Secret;
import io.understudy.cluster.testing.TestNodes;
import io.understudy.cluster.witness.ProductVersion;
import io.understudy.core.config.node.NodeFile;
import io.understudy.core.database.PostgresRelease;
import io.understudy.core.node.NodeName;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Builds small archives of a cluster on loopback, with a key that is quick to derive. */
final class TestArchive {

    static final Passphrase PASSPHRASE = Passphrase.of("correct horse battery");
    static final Store NMS = new Store("nms", "nms");
    static final Store LAB = new Store("lab", "lab");
    static final String GROUPS =
            """
            - group: campus
              nodes: [alpha, beta]
              instances:
                - name: nms
                  addresses: ["192.0.2.10/24", "192.0.2.100/24"]
                  databases: [{ name: nms, engine: postgresql, protection: synchronous }]
            - group: lab
              nodes: [alpha]
              instances:
                - name: lab
                  databases: [{ name: lab, engine: postgresql, protection: none, port: 5440 }]
            """;

    final TestNodes nodes = TestNodes.onFreePorts();
    String secret = Secret.fresh() + "\n";
    String version = ProductVersion.current();
    List<HostFile> files = List.of(HostFile.of("token", "rw-------", bytes("old token\n")));
    List<String> databaseFiles = List.of("global/pg_control", "backup_label");
    long databaseBytes = 1000;
    final Map<String, byte[]> logs = new LinkedHashMap<>();

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    BackupManifest manifest() {
        return new BackupManifest(
                "archive-1",
                Instant.parse("2026-03-01T02:30:00Z"),
                version,
                PostgresRelease.MAJOR,
                secret,
                List.of(host(TestNodes.ALPHA), host(TestNodes.BETA)),
                Map.of(
                        "configuration", document(GROUPS),
                        "people", document("the accounts"),
                        "holds", document("{\"holds\":[]}")),
                Map.of("nms", 7L, "lab", 2L),
                List.of(NMS, LAB),
                List.of());
    }

    private BackupManifest.Host host(NodeName name) {
        Map<String, String> properties = new HashMap<>(NodeFile.toProperties(nodes.node(name)));
        properties.put("http.port", "8080");
        return new BackupManifest.Host(
                properties,
                "/none/node.properties",
                "/none/secret",
                "/none/data",
                files,
                List.of(),
                List.of());
    }

    private static Document document(String text) {
        return new Document(
                new ConfigurationVersion(5, 3), "id", text, "ann", TestNodes.ALPHA, "2026-03-01");
    }

    void writeTo(OutputStream out) throws IOException {
        ArchiveWriter.write(
                out,
                ArchiveKey.create(PASSPHRASE, 10),
                manifest(),
                writer -> {
                    writer.add(NMS.entry(), this::baseBackup);
                    writer.add(LAB.entry(), this::baseBackup);
                    for (Map.Entry<String, byte[]> log : logs.entrySet()) {
                        writer.add(log.getKey(), entry -> entry.write(log.getValue()));
                    }
                });
    }

    byte[] write() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        writeTo(out);
        return out.toByteArray();
    }

    private void baseBackup(OutputStream stream) throws IOException {
        DataOutputStream out = new DataOutputStream(stream);
        out.writeUTF("understudy-postgresql-copy-1");
        out.writeLong(databaseBytes);
        out.writeByte(1);
        out.writeUTF("global");
        for (String name : databaseFiles) {
            out.writeByte(2);
            out.writeUTF(name);
            out.writeInt(name.length());
            out.writeBytes(name);
            out.writeInt(0);
        }
        out.writeByte(3);
        out.writeLong(databaseFiles.size());
    }

    static ArchiveReader open(byte[] archive) throws IOException {
        return new ArchiveReader(new ByteArrayInputStream(archive), PASSPHRASE);
    }
}
