package io.understudy.node.publish;

import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.publish.Publication;
import io.understudy.os.process.CommandResult;
import io.understudy.text.ShellWord;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Queries and updates one name server with {@code dig} and {@code nsupdate}, signed and by TCP. */
record NameServer(Publication.Dns dns, IpAddress address) {

    private static final int MAX_KEY_BYTES = 8_192;
    private static final Pattern STATUS = Pattern.compile("status: (\\w+)");
    private static final Pattern AUTHORITATIVE = Pattern.compile("flags:[a-z ]* aa[ ;]");
    private static final Pattern RECORD =
            Pattern.compile("(?m)^([^;\\s]+)\\.\\s+(\\d+)\\s+IN\\s+(\\w+)\\s+(.+)$");
    private static final Pattern COMMENT = Pattern.compile("(?m)^\\s*(#|//).*$");
    private static final Pattern KEY =
            Pattern.compile(
                    "\\s*key\\s+\"?[\\w.-]+\"?\\s*\\{"
                            + "(\\s*(algorithm\\s+\"?[\\w.-]+\"?|secret\\s+\"[A-Za-z0-9+/= ]+\")\\s*;){2}"
                            + "\\s*}\\s*;\\s*");

    /** A resource record, with its data as in a zone file. */
    record Entry(String name, long ttl, String type, String data) {}

    /** Returns the answers to questions, each a name and a type separated by a blank. */
    List<Entry> query(List<String> questions) throws IOException {
        List<String> arguments =
                new ArrayList<>(
                        List.of(
                                "-r",
                                "-k",
                                keyFile(),
                                "-p",
                                Integer.toString(dns.port()),
                                "@" + address));
        arguments.addAll(
                List.of(
                        "+tcp +keepopen +norecurse +time=2 +tries=1 +noall +comments +answer"
                                .split(" ", -1)));
        for (String question : questions) {
            String[] parts = question.split(" ", -1);
            arguments.addAll(List.of("-q", parts[0] + ".", "-t", parts[1]));
        }
        CommandResult result = run("dig", arguments, "");
        String output = result.output();
        List<String> statuses = STATUS.matcher(output).results().map(m -> m.group(1)).toList();
        if (!result.succeeded() || statuses.size() < questions.size()) {
            throw new PublishException(
                    "publish.dns-silent", address, dns.port(), Programs.message(result));
        }
        if (statuses.contains("NOTAUTH") || output.contains("Couldn't verify signature")) {
            throw new PublishException("publish.dns-key-rejected", address, dns.keyFile());
        }
        if (AUTHORITATIVE.matcher(output).results().count() < questions.size()) {
            throw new PublishException("publish.dns-no-zone", address, dns.zone(), statuses.get(0));
        }
        List<Entry> entries = new ArrayList<>();
        for (Matcher m = RECORD.matcher(output); m.find(); ) {
            entries.add(new Entry(m.group(1), Long.parseLong(m.group(2)), m.group(3), m.group(4)));
        }
        return entries;
    }

    /** Sends one update, which the server applies whole or not at all. */
    void update(List<String> lines) throws IOException {
        CommandResult result =
                run("nsupdate", List.of("-v", "-t", "5", "-k", keyFile()), script(lines, "\n"));
        if (!result.succeeded()) {
            throw new PublishException(
                    "publish.dns-refused", address, dns.name(), Programs.message(result));
        }
    }

    /** Returns the shell command with which an administrator sends an update. */
    String command(String line) {
        return "printf '"
                + script(List.of(line), "\\n")
                + "' | nsupdate -k "
                + ShellWord.of(Path.of(dns.keyFile()));
    }

    private String script(List<String> lines, String end) {
        List<String> all =
                new ArrayList<>(
                        List.of(
                                "server " + address + " " + dns.port(),
                                "zone " + dns.zone() + "."));
        all.addAll(lines);
        all.add("send");
        return String.join(end, all) + end;
    }

    /** The programs quote a file that they cannot parse, so they get only what looks like a key. */
    private String keyFile() throws PublishException {
        Path file = Path.of(dns.keyFile());
        if (!Files.isRegularFile(file)) {
            throw new PublishException("publish.dns-key-missing", file);
        }
        try (InputStream in = Files.newInputStream(file)) {
            String text = new String(in.readNBytes(MAX_KEY_BYTES), StandardCharsets.ISO_8859_1);
            if (KEY.matcher(COMMENT.matcher(text).replaceAll("")).matches()) {
                return dns.keyFile();
            }
        } catch (IOException unreadable) {
            throw new PublishException("publish.dns-key-missing", file);
        }
        throw new PublishException("publish.dns-key-invalid", file);
    }

    private static CommandResult run(String program, List<String> arguments, String input)
            throws IOException {
        return Programs.run(program, arguments, input)
                .orElseThrow(() -> new PublishException("publish.dns-no-program", program));
    }
}
