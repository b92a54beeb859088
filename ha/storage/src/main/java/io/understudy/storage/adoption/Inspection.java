package io.understudy.storage.adoption;

import io.understudy.cluster.trouble.Trouble;
import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.host.child.Children;
import io.understudy.host.process.Launch;
import io.understudy.os.process.Account;
import io.understudy.os.process.CommandResult;
import io.understudy.storage.data.CopyDirectory;
import io.understudy.storage.data.SetAsideCopies;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Collects the findings about one server, and makes the checks that all engines share. */
public final class Inspection {

    private static final Duration COMMAND_LIMIT = Duration.ofSeconds(10);
    private static final int NAMES_SHOWN = 20;

    private final ServerLayout layout;
    private final Children children;
    private final boolean source;
    private final List<Phrase> problems = new ArrayList<>();
    private final List<Phrase> warnings = new ArrayList<>();
    private final Set<String> extensions = new TreeSet<>();
    private String version = "";
    private String major = "";
    private String collation = "";
    private long reserve;

    private Inspection(ServerLayout layout, Children children, boolean source) {
        this.layout = layout;
        this.children = children;
        this.source = source;
    }

    /** Inspects a server without changing it. */
    public static ServerSurvey survey(
            String field,
            DatabaseConfiguration database,
            boolean source,
            Children children,
            ServerKind kind)
            throws InterruptedException {
        try {
            Inspection found =
                    new Inspection(ServerLayout.detect(database, kind), children, source);
            found.checkDirectory();
            kind.inspect(found, database);
            Path data = found.layout.data();
            return new ServerSurvey(
                    field,
                    source,
                    found.version,
                    found.major,
                    found.collation,
                    List.copyOf(found.extensions),
                    SetAsideCopies.size(data),
                    found.reserve,
                    Files.getFileStore(data).getUsableSpace(),
                    found.problems,
                    found.warnings);
        } catch (IOException e) {
            Phrase why = Trouble.describe(e);
            return new ServerSurvey(
                    field, source, "", "", "", List.of(), 0, 0, 0, List.of(why), List.of());
        }
    }

    private void checkDirectory() throws IOException {
        Path data = layout.data();
        if (!Files.isDirectory(data) || !Files.exists(layout.configFile())) {
            Path missing = Files.isDirectory(data) ? layout.configFile() : data;
            throw new PhrasedIOException("adopt.no-server", missing);
        }
        if (layout.account().filter(owner -> owner.user().equals("root")).isPresent()) {
            throw new PhrasedIOException("adopt.owned-by-root", data);
        }
        if (!Account.isRoot()
                && (layout.unit().isPresent() || !Files.isWritable(data.getParent()))) {
            throw new PhrasedIOException("adopt.not-root");
        }
        if (!Files.getFileStore(data).equals(Files.getFileStore(data.getParent()))) {
            problem("adopt.mount-point", data);
        }
        if (layout.unit().isEmpty()) {
            warning("heard.check-no-unit");
        }
        if (!source) {
            warning("heard.check-set-aside", data);
        } else if (!Files.exists(data.resolve(CopyDirectory.ADOPTED))) {
            warning("heard.check-restart", data);
        }
    }

    public ServerLayout layout() {
        return layout;
    }

    /** Returns whether this node has the data that is to be protected. */
    public boolean isSource() {
        return source;
    }

    public void problem(String key, Object... values) {
        problems.add(Phrase.of(key, values));
    }

    public void warning(String key, Object... values) {
        warnings.add(Phrase.of(key, values));
    }

    /** Adds a problem that lists {@code names}, if there are any. */
    public void problemWith(String key, Collection<String> names) {
        if (!names.isEmpty()) {
            problem(key, listed(names));
        }
    }

    /** Adds a warning that lists {@code names}, if there are any. */
    public void warningWith(String key, Collection<String> names) {
        if (!names.isEmpty()) {
            warning(key, listed(names));
        }
    }

    private static String listed(Collection<String> names) {
        String shown = names.stream().limit(NAMES_SHOWN).collect(Collectors.joining(", "));
        return names.size() > NAMES_SHOWN
                ? shown + " (+" + (names.size() - NAMES_SHOWN) + ")"
                : shown;
    }

    public void version(String full, String compared) {
        version = full;
        major = compared;
    }

    public void collation(String libraries) {
        collation = libraries;
    }

    public void extensions(Collection<String> names) {
        extensions.addAll(names);
    }

    public void reserve(long bytes) {
        reserve = bytes;
    }

    /**
     * Returns a program of the server's package. It must belong to root, because a dry run, which
     * needs no special role, runs it.
     */
    public String program(String name) throws IOException {
        Path program = layout.program(name);
        if (!Files.isExecutable(program)
                || (Account.isRoot() && !Files.getOwner(program).getName().equals("root"))) {
            throw new PhrasedIOException("adopt.no-program", program);
        }
        return program.toString();
    }

    /** Runs a command as the owner of the data. */
    public CommandResult run(List<String> command, Map<String, String> environment)
            throws IOException, InterruptedException {
        return run(command, environment, layout.account());
    }

    /** Runs a command as {@code account}; empty is this node's own. */
    public CommandResult run(
            List<String> command, Map<String, String> environment, Optional<Account> account)
            throws IOException, InterruptedException {
        Path none = Path.of("/dev/null");
        return children.run(
                new Launch(
                        command.get(0), command, environment, false, Path.of("/"), none, account),
                "",
                COMMAND_LIMIT);
    }
}
