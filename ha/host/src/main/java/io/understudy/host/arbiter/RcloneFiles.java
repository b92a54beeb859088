package io.understudy.host.arbiter;

import io.understudy.host.rclone.Rclone;
import io.understudy.os.process.CommandResult;
import io.understudy.text.PhrasedIOException;
import io.understudy.text.TextDecoder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A directory on an SFTP, SMB or S3 server. Each access is one run of rclone, without a cache. */
final class RcloneFiles implements RemoteFiles {
    /** Other types may cache, replicate or list late, or be this host's own disk. */
    private static final Set<String> TYPES = Set.of("sftp", "smb", "s3");

    private static final List<String> OPTIONS =
            List.of(
                    "--ask-password=false",
                    "--retries=1",
                    "--low-level-retries=1",
                    "--log-level=ERROR",
                    "--s3-no-check-bucket",
                    "--sftp-disable-hashcheck");

    /** A command keeps only the last 64 KiB of its output. */
    private static final int MAX_LISTING = 60_000;

    private static final int MAX_CONFIGURATION = 1 << 20;

    private final BoundedCommands commands = new BoundedCommands();
    private final String remote;
    private final Path configuration;
    private final Duration limit;

    RcloneFiles(String remote, Path configuration, Duration limit) {
        this.remote = remote;
        this.configuration = configuration;
        this.limit = limit;
    }

    @Override
    public String location() {
        return remote;
    }

    @Override
    public void create(String name) throws PhrasedIOException {
        requireSuccess(run(List.of("touch", "--", Rclone.path(remote, name))));
    }

    @Override
    public Set<String> list(String... prefixes) throws PhrasedIOException {
        List<String> arguments = new ArrayList<>(List.of("lsf", "--files-only"));
        Stream.of(prefixes).map(RcloneFiles::include).forEach(arguments::add);
        arguments.addAll(List.of("--", remote));
        CommandResult result = run(arguments);
        if (result.status() == Rclone.DIRECTORY_NOT_FOUND) {
            return Set.of();
        }
        requireSuccess(result);
        if (result.output().getBytes(StandardCharsets.UTF_8).length > MAX_LISTING) {
            throw new PhrasedIOException("heard.arbiter.share-used", remote);
        }
        Set<String> names = result.output().lines().collect(Collectors.toSet());
        for (String name : names) {
            // Anything else is a logged error, which may have cost or cut a name.
            if (!name.matches("[\\w.-]+") || Stream.of(prefixes).noneMatch(name::startsWith)) {
                throw failed(name);
            }
        }
        return names;
    }

    @Override
    public void delete(String prefix) throws PhrasedIOException {
        requireSuccess(run(List.of("delete", "--max-depth=1", include(prefix), "--", remote)));
    }

    private static String include(String prefix) {
        return "--include=/" + prefix + "*";
    }

    private CommandResult run(List<String> arguments) throws PhrasedIOException {
        List<String> checked = checkedOptions();
        Path program =
                Rclone.program()
                        .orElseThrow(
                                () ->
                                        new PhrasedIOException(
                                                "heard.arbiter.share-no-rclone", remote));
        List<String> command =
                new ArrayList<>(List.of(program.toString(), "--config=" + configuration));
        command.addAll(OPTIONS);
        command.addAll(checked);
        command.addAll(arguments);
        Map<String, String> environment = Rclone.environment();
        // Otherwise rclone probes the server's shell, and writes the result into the file.
        environment.put("RCLONE_SFTP_SHELL_TYPE", "none");
        try {
            return commands.run(command, environment, "", limit);
        } catch (IOException e) {
            throw failed(e);
        }
    }

    /** Refuses an unsafe remote, and returns the options that its type needs. */
    private List<String> checkedOptions() throws PhrasedIOException {
        String name = Rclone.name(remote);
        String text = readConfiguration();
        String type = Rclone.setting(text, name, "type").orElseThrow(this::unconfigured);
        if (!TYPES.contains(type)) {
            throw new PhrasedIOException("heard.arbiter.share-type", remote, type);
        }
        if (!type.equals("sftp")) {
            return List.of();
        }
        String knownHosts = Rclone.setting(text, name, "known_hosts_file").orElse("");
        if (!knownHosts.startsWith("/")) {
            throw new PhrasedIOException(
                    "heard.arbiter.share-host-key",
                    remote,
                    configuration,
                    Rclone.setting(text, name, "port").orElse("22"),
                    Rclone.setting(text, name, "host").orElse("HOST"),
                    configuration.resolveSibling("known_hosts"));
        }
        // rclone before 1.54 ignores the setting and accepts any host, but refuses the option.
        return List.of("--sftp-known-hosts-file=" + knownHosts);
    }

    private String readConfiguration() throws PhrasedIOException {
        try (InputStream in = Files.newInputStream(configuration)) {
            return TextDecoder.lenient(in.readNBytes(MAX_CONFIGURATION));
        } catch (IOException e) {
            throw unconfigured();
        }
    }

    private PhrasedIOException unconfigured() {
        return new PhrasedIOException(
                "heard.arbiter.share-unconfigured", remote, configuration, Rclone.name(remote));
    }

    private void requireSuccess(CommandResult result) throws PhrasedIOException {
        if (result.timedOut()) {
            throw new PhrasedIOException("heard.arbiter.share-remote-hangs", remote);
        }
        if (!result.succeeded()) {
            throw failed(Rclone.complaint(result.output()));
        }
    }

    private PhrasedIOException failed(Object cause) {
        return new PhrasedIOException(
                "heard.arbiter.share-remote-failed", remote, cause, configuration);
    }
}
