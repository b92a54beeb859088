package io.understudy.cli.freeradius;

import io.understudy.aaa.login.LoginVerdict;
import io.understudy.aaa.login.Logins;
import io.understudy.aaa.login.SlowHashes;
import io.understudy.aaa.packet.MalformedPacketException;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.policy.Device;
import io.understudy.aaa.policy.Policy;
import io.understudy.aaa.policy.PolicyTables;
import io.understudy.aaa.policy.PolicyTables.AttributeRow;
import io.understudy.aaa.policy.PolicyTables.DeviceGroupRow;
import io.understudy.aaa.policy.PolicyTables.MemberRow;
import io.understudy.aaa.policy.RuleRequest;
import io.understudy.cli.Terminal;
import io.understudy.cli.remote.NodeClient;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import picocli.CommandLine;

/** The rows that the command uploads for a source, and the server's verdicts on logins. */
final class ImportedSite {

    private final List<String[]> rows;
    private final List<Findings.Finding> findings;

    /** Reads the sources that these options of the command name. */
    ImportedSite(String... options) throws IOException {
        Terminal terminal = new Terminal(Map.of("KEY", "exported"), Locale.ROOT);
        try (UploadFile upload = new UploadFile()) {
            SiteBuilder site = new SiteBuilder(terminal.console(), upload);
            CommandLine.populateCommand(new SourceOptions(), options)
                    .readInto(site, terminal.console());
            upload.finish();
            findings = site.findings().all();
            rows =
                    NodeClient.JSON
                            .readerFor(String[].class)
                            .<String[]>readValues(
                                    NodeClient.JSON.createParser(
                                            new GZIPInputStream(upload.rewind())))
                            .readAll();
        }
    }

    List<String[]> rows() {
        return rows;
    }

    List<Findings.Finding> findings() {
        return findings;
    }

    Policy policy() {
        List<MemberRow> members =
                of("radusergroup")
                        .map(row -> new MemberRow(row[1], row[2], Integer.parseInt(row[3])))
                        .toList();
        return new Policy(
                new PolicyTables(
                        null,
                        rules("radcheck"),
                        rules("radreply"),
                        members,
                        rules("radgroupcheck"),
                        rules("radgroupreply"),
                        of("device_group").map(row -> deviceGroup(row[1])).toList(),
                        null),
                ZoneId.systemDefault());
    }

    private DeviceGroupRow deviceGroup(String name) {
        return new DeviceGroupRow(
                name,
                lines("device_group_device", name),
                null,
                null,
                lines("device_group_condition", name));
    }

    private List<String> lines(String table, String group) {
        return of(table).filter(row -> row[1].equals(group)).map(row -> row[2]).toList();
    }

    private Stream<String[]> of(String table) {
        return rows.stream().filter(row -> row[0].equals(table));
    }

    private List<AttributeRow> rules(String table) {
        return of(table).map(row -> new AttributeRow(0, row[1], row[2], row[3], row[4])).toList();
    }

    static LoginVerdict ask(Policy policy, byte[] request) throws MalformedPacketException {
        Packet packet =
                RuleRequest.withSource(
                        Packet.read(ByteBuffer.wrap(request)), InetAddress.getLoopbackAddress());
        Device device =
                new Device(
                        "test",
                        SourceSite.SECRET.getBytes(StandardCharsets.UTF_8),
                        Device.Demand.NO);
        return new Logins(new SlowHashes(new SecureRandom()))
                .decide(packet, device, policy, Instant.now());
    }
}
