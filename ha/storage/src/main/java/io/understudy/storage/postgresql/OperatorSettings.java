package io.understudy.storage.postgresql;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.understudy.storage.data.CopyDirectory;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Settings that operators give a database: first in this host's {@code local.conf}, then in the
 * group file, which is the same on both nodes and counts more. PostgreSQL refuses a file with a
 * mistake as a whole, also what Understudy has written there; so each part is taken over only when
 * PostgreSQL has found none in it, and what was taken over before counts until then. Changed by one
 * thread at a time; any thread may look, and waits for nothing.
 */
final class OperatorSettings {

    private static final System.Logger LOG = System.getLogger(OperatorSettings.class.getName());

    /** The part of {@code local.conf} that was taken over. */
    static final String LOCAL_ACCEPTED = "local.accepted.conf";

    private static final String LOCAL = "local.conf";
    private static final String PROVEN = "proven.conf";

    /** By the databases' account too. */
    private static final String READABLE = "rw-r--r--";

    /** How much of the settings a server is started with. */
    private enum Extent {
        /** All that was taken over. */
        ALL,
        /** Those with which it started last. */
        PROVEN,
        /** None: better a database with PostgreSQL's usual settings than none at all. */
        NONE
    }

    /** Finds a mistake in a file of settings. */
    interface Check {
        /** Returns the first mistake in PostgreSQL's words; empty: it would be taken. */
        Optional<String> mistake(Path file) throws IOException, InterruptedException;
    }

    private final DatabasePlace place;
    private final CopyDirectory directory;
    private final Optional<SiteConfiguration> site;
    private final Part local;
    private final Part group;
    private volatile Map<String, String> wanted;
    private volatile Object seen = "";
    private volatile Map<String, String> taken = Map.of();
    private volatile Extent extent = Extent.ALL;
    private volatile String refusal = "";

    /**
     * @param site the configuration of an adopted server, which takes the place of {@code
     *     local.conf}
     */
    OperatorSettings(
            DatabasePlace place, CopyDirectory directory, Optional<SiteConfiguration> site) {
        this.site = site;
        this.place = place;
        this.directory = directory;
        this.wanted = place.database().settings();
        this.local =
                new Part(
                        site.map(one -> Phrase.of("storage.with-includes", one.file()))
                                .orElse(Phrase.plain(LOCAL)),
                        LOCAL_ACCEPTED);
        this.group = new Part(Phrase.of("storage.group-settings"), "group.accepted.conf");
    }

    /** One of the two, and what was taken over of it. */
    private final class Part {
        private final Phrase name;
        private final String accepted;
        private volatile Optional<String> mistake = Optional.empty();

        Part(Phrase name, String accepted) {
            this.name = name;
            this.accepted = accepted;
        }

        String text() throws IOException {
            return read(accepted);
        }

        void take(String text, Check check) throws IOException, InterruptedException {
            if (text.equals(text())) {
                mistake = Optional.empty();
                return;
            }
            Path fresh = file(accepted + ".checked");
            directory.replace(fresh, text.getBytes(ISO_8859_1), READABLE);
            mistake =
                    check.mistake(fresh)
                            .map(words -> words.replace(fresh.toString(), name.toString()));
            if (mistake.isEmpty()) {
                directory.replace(file(accepted), text.getBytes(ISO_8859_1), READABLE);
                extent = Extent.ALL;
            } else {
                LOG.log(System.Logger.Level.WARNING, notice().map(Phrase::toString).orElse(""));
            }
            Files.deleteIfExists(fresh);
        }
    }

    /** The group file's settings from now on. */
    void configure(Map<String, String> settings) {
        wanted = settings;
    }

    /** Returns whether something was written that was not looked at. */
    boolean isNews() {
        return !taken.equals(wanted) || !seen.equals(stamp());
    }

    /** Takes over what was written since, as far as it has no mistake. */
    void take(Check check) throws IOException, InterruptedException {
        if (!isNews()) {
            return;
        }
        if (site.isPresent()) {
            // Finds the files, which the stamp is made of.
            site.get().read();
        }
        Object now = stamp();
        Map<String, String> settings = wanted;
        local.take(site.isPresent() ? site.get().read().settings() : read(LOCAL), check);
        StringBuilder lines = new StringBuilder();
        for (Map.Entry<String, String> one : new TreeMap<>(settings).entrySet()) {
            String value = PostgresSettings.quoted(one.getValue());
            lines.append(one.getKey()).append(" = ").append(value).append('\n');
        }
        group.take(lines.toString(), check);
        seen = now;
        taken = settings;
    }

    /**
     * Returns the lines by which the server's settings include these. Files that are not there are
     * left out: every session of PostgreSQL writes a line about each of them at every reload.
     */
    List<String> includes() {
        List<String> names =
                switch (extent) {
                    case ALL -> List.of(local.accepted, group.accepted);
                    case PROVEN -> List.of(PROVEN);
                    case NONE -> List.of();
                };
        return names.stream()
                .filter(name -> Files.exists(file(name)))
                .map(name -> "include_if_exists = '" + name + "'")
                .toList();
    }

    /** Returns what is set for {@code name}, if that is a plain number. */
    Optional<Integer> number(String name) throws IOException {
        return value(name).filter(text -> text.matches("[0-9]{1,9}")).map(Integer::valueOf);
    }

    /** Returns what is set for {@code name}. */
    Optional<String> value(String name) throws IOException {
        String text =
                switch (extent) {
                    case ALL -> all();
                    case PROVEN -> read(PROVEN);
                    case NONE -> "";
                };
        return SiteConfiguration.value(text, name);
    }

    /** The server has started. */
    void started() throws IOException {
        if (extent == Extent.ALL) {
            refusal = "";
            if (!all().equals(read(PROVEN))) {
                directory.replace(file(PROVEN), all().getBytes(ISO_8859_1), READABLE);
            }
        }
    }

    /**
     * The server has ended instead of starting: perhaps for what is set here.
     *
     * @return whether there is less to try it with
     */
    boolean stepBack(String words) throws IOException {
        String before = read(PROVEN);
        if (extent == Extent.ALL && !before.isBlank() && !before.equals(all())) {
            extent = Extent.PROVEN;
        } else if (extent != Extent.NONE && !all().isBlank()) {
            extent = Extent.NONE;
        } else {
            return false;
        }
        refusal = refusal.isEmpty() ? words : refusal;
        return true;
    }

    /** It was not for what is set here: the next start is tried with all of it. */
    void stepForth() {
        extent = Extent.ALL;
        refusal = "";
    }

    /** Returns what an operator should know, and do. */
    Optional<Phrase> notice() {
        List<Phrase> all = new ArrayList<>();
        for (Part part : List.of(local, group)) {
            Optional<String> mistake = part.mistake;
            if (mistake.isPresent()) {
                Object what = part == local ? localFile() : Phrase.of("storage.it-and-apply");
                all.add(
                        Phrase.of(
                                "storage.settings-not-applied",
                                place,
                                part.name,
                                mistake.get(),
                                what));
            }
        }
        if (extent != Extent.ALL) {
            boolean proven = extent == Extent.PROVEN;
            Phrase what =
                    proven
                            ? Phrase.of("storage.previous-settings")
                            : Phrase.of("storage.default-settings");
            all.add(Phrase.of("storage.settings-refused", place, localFile(), refusal, what));
        }
        return Phrase.join(all);
    }

    private String all() throws IOException {
        return local.text() + "\n" + group.text();
    }

    private Path file(String name) {
        return directory.settings().resolve(name);
    }

    /** In an encoding that has a character for each byte: comments may be in any. */
    private String read(String name) throws IOException {
        try {
            return new String(Files.readAllBytes(file(name)), ISO_8859_1);
        } catch (NoSuchFileException none) {
            return "";
        }
    }

    /** Returns something that is another when {@code local.conf} was written. */
    private Object stamp() {
        return site.map(SiteConfiguration::stamp).orElseGet(() -> stamp(file(LOCAL)));
    }

    private Path localFile() {
        return site.map(SiteConfiguration::file).orElse(file(LOCAL));
    }

    static Object stamp(Path file) {
        try {
            BasicFileAttributes is = Files.readAttributes(file, BasicFileAttributes.class);
            return List.of(is.lastModifiedTime(), is.size(), String.valueOf(is.fileKey()));
        } catch (IOException none) {
            return "none";
        }
    }
}
