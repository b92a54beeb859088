package io.understudy.web;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;

/** Debian's Zabbix server and its API on loopback, with a database of their own and no hosts. */
final class ZabbixServer implements AutoCloseable {

    private static final Path SQL = Path.of("/usr/share/zabbix-server-mysql");
    private static final Path FRONTEND =
            Path.of("/opt/understudy-test-tools/unpacked/zabbix-frontend-php/usr/share/zabbix");

    /** Leaves out the stock templates, which load slowly, and the host that polls a local agent. */
    private static final Pattern INITIAL_ROWS =
            Pattern.compile(
                    "^INSERT INTO `?(role|role_rule|users|hstgrp|usrgrp|users_groups|config)\\b");

    private static final Pattern LISTENING = Pattern.compile("\\((http://127\\.0\\.0\\.1:\\d+)\\)");
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path directory;
    private final SourceMariaDb database;
    private final int databasePort;
    private final List<Process> processes = new ArrayList<>();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private URI api;
    private String session;

    ZabbixServer(Path directory) throws IOException {
        this.directory = directory;
        database = new SourceMariaDb(directory.resolve("database"));
        databasePort = URI.create(database.url()).getPort();
    }

    /** Loads the database, starts the server and the API, and signs in as the initial user. */
    void start() throws IOException, SQLException, InterruptedException {
        // Only the command-line client knows DELIMITER.
        String schema =
                sql("schema.sql.gz", line -> !line.startsWith("DELIMITER"))
                        .replaceAll(";?\\s*\\$\\$", ";");
        database.execute(
                "CREATE DATABASE zabbix CHARACTER SET utf8mb4 COLLATE utf8mb4_bin; USE zabbix;"
                        + "SET GLOBAL innodb_flush_log_at_trx_commit = 0; SET foreign_key_checks = 0;"
                        + schema
                        + sql("data.sql.gz", INITIAL_ROWS.asPredicate()));
        startServer();
        startApi();
        session =
                call("user.login", "{\"username\": \"Admin\", \"password\": \"zabbix\"}").asText();
    }

    private static String sql(String file, Predicate<String> wanted) throws IOException {
        try (BufferedReader reader =
                new BufferedReader(
                        new InputStreamReader(
                                new GZIPInputStream(Files.newInputStream(SQL.resolve(file))),
                                StandardCharsets.UTF_8))) {
            return reader.lines().filter(wanted).collect(Collectors.joining("\n"));
        }
    }

    private void startServer() throws IOException {
        String settings =
                """
                DBHost=127.0.0.1
                DBPort=%d
                DBName=zabbix
                DBUser=zabbix
                AllowUnsupportedDBVersions=1
                AllowRoot=1
                LogType=console
                SocketDir=%s
                PidFile=%s/server.pid
                CacheUpdateFrequency=2
                StartTrappers=0
                StartDiscoverers=0
                StartPingers=0
                StartPollers=1
                StartDBSyncers=1
                """
                        .formatted(databasePort, directory, directory);
        Path file = Files.writeString(directory.resolve("server.conf"), settings);
        launch("server.log", "/usr/sbin/zabbix_server", "--foreground", "-c", file.toString());
    }

    private void startApi() throws IOException {
        String settings =
                """
                <?php
                $DB = ['TYPE' => 'MYSQL', 'SERVER' => '127.0.0.1', 'PORT' => '%d',
                    'DATABASE' => 'zabbix', 'USER' => 'zabbix', 'PASSWORD' => ''];
                """
                        .formatted(databasePort);
        Path file = Files.writeString(directory.resolve("zabbix.conf.php"), settings);
        // The path of the settings is a constant, so a copy of its class is loaded first.
        Path loader =
                Files.writeString(
                        directory.resolve("CConfigFile.php"),
                        Files.readString(FRONTEND.resolve("include/classes/core/CConfigFile.php"))
                                .replace("/etc/zabbix/zabbix.conf.php", file.toString()));
        Path log =
                launch(
                        "api.log",
                        "php",
                        "-d",
                        "auto_prepend_file=" + loader,
                        "-S",
                        "127.0.0.1:0",
                        "-t",
                        FRONTEND.toString());
        Matcher address =
                await().atMost(LIMIT)
                        .until(() -> LISTENING.matcher(Files.readString(log)), Matcher::find);
        api = URI.create(address.group(1) + "/api_jsonrpc.php");
    }

    private Path launch(String logName, String... command) throws IOException {
        Path log = directory.resolve(logName);
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().put("no_proxy", "*");
        processes.add(builder.start());
        return log;
    }

    /** Returns the result of an API method. Each {@code ?} in the JSON stands for a value. */
    JsonNode call(String method, String parameters, String... values)
            throws IOException, InterruptedException {
        String[] parts = parameters.split("\\?", -1);
        StringBuilder json = new StringBuilder(parts[0]);
        for (int i = 0; i < values.length; i++) {
            json.append(JSON.writeValueAsString(values[i])).append(parts[i + 1]);
        }
        ObjectNode body = JSON.createObjectNode().put("jsonrpc", "2.0").put("id", 1);
        body.put("method", method).put("auth", session);
        body.set("params", JSON.readTree(json.toString()));
        HttpRequest request =
                HttpRequest.newBuilder(api)
                        .timeout(LIMIT)
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(body.toString()))
                        .build();
        JsonNode answer =
                JSON.readTree(http.send(request, HttpResponse.BodyHandlers.ofString()).body());
        assertTrue(answer.has("result"), method + ": " + answer);
        return answer.get("result");
    }

    String serverLog() throws IOException {
        return Files.readString(directory.resolve("server.log"));
    }

    @Override
    public void close() {
        for (Process process : processes) {
            List<ProcessHandle> workers = process.descendants().toList();
            process.destroy();
            process.onExit().completeOnTimeout(process, LIMIT.toSeconds(), TimeUnit.SECONDS).join();
            process.destroyForcibly();
            workers.forEach(ProcessHandle::destroyForcibly);
        }
        database.close();
    }
}
