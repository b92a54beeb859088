package io.understudy.cli.freeradius;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.aaa.packet.MalformedPacketException;
import io.understudy.aaa.packet.Packet;
import io.understudy.testsupport.FreePorts;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A site on the real FreeRADIUS, with its rows in SQLite. sites.txt explains the lines. */
public final class SourceSite implements AutoCloseable {

    public static final Path PROGRAM = Path.of("/usr/sbin/freeradius");
    public static final String SECRET = "of-the-test";

    private static final int TIMEOUT_SECONDS = 60;
    private static final List<String> RULE_TABLES =
            List.of("radcheck", "radreply", "radgroupcheck", "radgroupreply");

    private final Path directory;
    private final List<String> lines;
    private final DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress());
    private final int port;
    private final Process process;
    private final BufferedReader output;

    public SourceSite(Path directory, List<String> lines) throws IOException {
        this.directory = Files.createDirectories(directory).toAbsolutePath();
        this.lines = lines;
        port = FreePorts.next();
        writeFiles();
        process =
                new ProcessBuilder(
                                PROGRAM.toString(),
                                "-f",
                                "-s",
                                "-l",
                                "stdout",
                                "-d",
                                this.directory.toString(),
                                "-D",
                                this.directory.resolve("few").toString())
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .start();
        CompletableFuture.delayedExecutor(TIMEOUT_SECONDS * 5L, TimeUnit.SECONDS)
                .execute(process::destroyForcibly);
        output = process.inputReader(StandardCharsets.ISO_8859_1);
        socket.setSoTimeout(TIMEOUT_SECONDS * 1000);
        StringBuilder log = new StringBuilder();
        for (String line = "";
                !line.contains("Ready to process requests");
                log.append(line).append('\n')) {
            line = output.readLine();
            assertTrue(line != null, () -> log + String.join("\n", lines));
        }
    }

    private void writeFiles() throws IOException {
        try (InputStream template = getClass().getResourceAsStream("radiusd.conf")) {
            Files.writeString(
                    directory.resolve("radiusd.conf"),
                    "confdir = %s\nauth_port = %d\n".formatted(directory, port)
                            + new String(template.readAllBytes(), StandardCharsets.UTF_8));
        }
        for (String file : List.of("users", "huntgroups", "modules", "sql", "authorize")) {
            Files.write(directory.resolve(file), after(file).toList());
        }
        Files.writeString(directory.resolve("rows.sql"), sql());
        // With all vendors, FreeRADIUS takes several times as long to start.
        Files.write(
                Files.createDirectory(directory.resolve("few")).resolve("dictionary"),
                Stream.of(
                                "compat",
                                "freeradius.internal",
                                "rfc2865",
                                "rfc2866",
                                "rfc2868",
                                "rfc2869",
                                "rfc3162",
                                "rfc3576",
                                "rfc4818",
                                "rfc6911",
                                "microsoft",
                                "mikrotik")
                        .map(name -> "$INCLUDE /usr/share/freeradius/dictionary." + name)
                        .toList());
    }

    public int port() {
        return port;
    }

    Path directory() {
        return directory;
    }

    /** Returns the rest of the lines that start with a word. */
    Stream<String> after(String word) {
        return lines.stream()
                .filter(line -> line.startsWith(word + " "))
                .map(line -> line.substring(word.length() + 1));
    }

    /** Returns the tables and rows, for SQLite and for PostgreSQL. */
    String sql() {
        StringBuilder sql = new StringBuilder();
        for (String table : RULE_TABLES) {
            String owner = table.contains("group") ? "groupname" : "username";
            sql.append(table(table, owner + " text, attribute text, op text, value text", 4));
        }
        after("rows").forEach(line -> sql.append(line).append('\n'));
        return sql + table("radusergroup", "username text, groupname text, priority integer", 3);
    }

    private String table(String name, String columns, int count) {
        StringBuilder sql =
                new StringBuilder("CREATE TABLE %s (id integer, %s);\n".formatted(name, columns));
        List<String> rows = after(name).toList();
        for (int i = 0; i < rows.size(); i++) {
            String values =
                    Stream.of(rows.get(i).split(" ", count))
                            .map(value -> "'" + value.replace("'", "''") + "'")
                            .collect(Collectors.joining(", "));
            sql.append("INSERT INTO %s VALUES (%d, %s);\n".formatted(name, i + 1, values));
        }
        return sql.toString();
    }

    Packet ask(byte[] request) throws IOException, MalformedPacketException {
        socket.send(
                new DatagramPacket(
                        request, request.length, InetAddress.getLoopbackAddress(), port));
        DatagramPacket answer = new DatagramPacket(new byte[Packet.LONGEST], Packet.LONGEST);
        try {
            socket.receive(answer);
        } catch (SocketTimeoutException e) {
            throw new IOException(
                    "FreeRADIUS did not answer; alive: "
                            + process.isAlive()
                            + "\n"
                            + String.join(
                                    "\n",
                                    lines.stream()
                                            .filter(line -> !line.startsWith("login"))
                                            .toList()),
                    e);
        }
        // A full pipe would stop the server.
        while (output.ready()) {
            output.read();
        }
        return Packet.read(ByteBuffer.wrap(answer.getData(), 0, answer.getLength()));
    }

    @Override
    public void close() {
        socket.close();
        process.destroyForcibly().onExit().join();
    }
}
