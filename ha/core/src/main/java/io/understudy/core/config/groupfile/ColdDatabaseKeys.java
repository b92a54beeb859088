package io.understudy.core.config.groupfile;

import io.understudy.core.config.address.ConfiguredAddress;
import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.database.ColdDatabase;
import io.understudy.core.config.database.ColdDatabase.Engine;
import io.understudy.core.config.database.CopiedName;
import io.understudy.core.config.groupfile.Databases.Entry;
import io.understudy.core.config.parse.ConfigSyntax;
import io.understudy.core.config.parse.Keys;
import io.understudy.core.config.parse.Section;
import io.understudy.core.config.parse.ValueType;
import io.understudy.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The keys of a database with {@code protection: cold}. Each node has its own engine, so a location
 * that leads both nodes to the same engine is rejected: the standby would restore over the live
 * database.
 */
final class ColdDatabaseKeys {

    private static final String LOOPBACK = "127.0.0.1";
    private static final Pattern HOST = Pattern.compile("[A-Za-z0-9:][A-Za-z0-9.:_-]{0,252}");
    private static final ValueType<String> USER =
            ValueType.matching("[^\\s\\p{Cntrl}-][^\\p{Cntrl}]{0,62}", Phrase.of("write-user"));

    /** Suffixes of the databases that a restore creates beside the live one. */
    private static final List<String> SUFFIXES = List.of("_incoming", "_previous", "_drill");

    private static final int LONGEST_SUFFIX = 9;
    private static final int LONGEST_FILE = 255;

    private final ValidationContext context;
    private final List<IpAddress> moving;

    /**
     * @param addresses the virtual addresses of the instance, as written
     */
    ColdDatabaseKeys(ValidationContext context, List<String> addresses) {
        this.context = context;
        this.moving =
                addresses.stream()
                        .map(address -> ConfiguredAddress.parse(address).orElseThrow().address())
                        .toList();
    }

    /** Declares the keys specific to cold databases. */
    ColdDatabase database(Keys<Entry> keys, String name, Engine engine) {
        keys.refuse(
                "withoutStandby",
                Phrase.of("no-meaning-with", "protection: cold"),
                Phrase.of("remove"));
        for (String key : meaningless(engine)) {
            keys.refuse(
                    key,
                    Phrase.of("no-meaning-with", "engine: " + ConfigSyntax.of(engine)),
                    Phrase.of("remove"));
        }
        boolean file = engine.hasDirectory();
        boolean own = engine == Engine.UNDERSTUDY;
        return new ColdDatabase(
                name,
                engine,
                own ? "" : file ? directory(keys) : host(keys),
                engine.usualPort() == 0
                        ? 0
                        : keys.or("port", DatabaseKeys.PORT, engine.usualPort(), of(c -> c.port()))
                                .describe("5432 or 3306", "where the engine listens"),
                own ? "" : user(keys, engine),
                own
                        ? Optional.empty()
                        : keys.optional(
                                        "password-file",
                                        ValueType.ABSOLUTE_PATH,
                                        of(c -> c.passwordFile()))
                                .describe(
                                        "no password",
                                        "contains the user's password on its first line"),
                keys.or("backup", ValueType.FLAG, true, of(c -> c.backup())).describe("back it up"),
                keys.or("transfer", ValueType.FLAG, true, of(c -> c.transfer()))
                        .describe("send its backups to the standby"),
                keys.or("restore", ValueType.FLAG, true, of(c -> c.restore()))
                        .describe("let the standby restore the backups it receives"),
                keys.rare("check", ValueType.COMMAND, List.of(), of(c -> c.check()))
                        .describe("decides whether a restore drill passes"),
                engine == Engine.COMMAND ? Optional.of(commands(keys)) : Optional.empty());
    }

    private static List<String> meaningless(Engine engine) {
        return switch (engine) {
            case H2 -> List.of("host", "port", "commands");
            case COMMAND -> List.of("host", "port", "password-file", "check");
            case UNDERSTUDY ->
                    List.of("host", "directory", "port", "user", "password-file", "commands");
            case POSTGRESQL, MARIADB, MYSQL, REPLICATED -> List.of("directory", "commands");
        };
    }

    private static <T> Function<Entry, T> of(Function<ColdDatabase, T> value) {
        return database -> value.apply(database.copied().orElseThrow());
    }

    private static String directory(Keys<Entry> keys) {
        return keys.required("directory", ValueType.PATH, "/srv/data", of(c -> c.host()))
                .describe("instead of `host`: holds an H2 database, or the files of `commands`");
    }

    private String host(Keys<Entry> keys) {
        return keys.or("host", ValueType.TEXT.checked(this::checkHost), LOOPBACK, of(c -> c.host()))
                .describe("the database server, local to each node");
    }

    private static String user(Keys<Entry> keys, Engine engine) {
        if (engine == Engine.COMMAND) {
            return keys.rare("user", USER, "", of(c -> c.user()))
                    .describe("the node's", "the system account that runs `commands`");
        }
        return (engine == Engine.H2
                        ? keys.or("user", USER, "sa", of(c -> c.user()))
                        : keys.required("user", USER, "copier", of(c -> c.user())))
                .describe(
                        "- (H2: sa)",
                        "[the account](../operate/cold-standby.md#accounts) for backups");
    }

    private static ColdDatabase.Commands commands(Keys<Entry> keys) {
        List<String> example = List.of("/usr/local/bin/program");
        ValueType<ColdDatabase.Commands> type =
                ValueType.section(
                        "`backup`, `restore` and `verify`",
                        each ->
                                new ColdDatabase.Commands(
                                        each.required(
                                                        "backup",
                                                        ValueType.COMMAND,
                                                        example,
                                                        c -> c.backup())
                                                .describe("writes the backup file"),
                                        each.required(
                                                        "restore",
                                                        ValueType.COMMAND,
                                                        example,
                                                        c -> c.restore())
                                                .describe(
                                                        "replaces the database by the backup file"),
                                        each.required(
                                                        "verify",
                                                        ValueType.COMMAND,
                                                        example,
                                                        c -> c.verify())
                                                .describe("checks the backup file")),
                        (section, commands) -> {});
        return keys.required(
                        "commands",
                        type,
                        new ColdDatabase.Commands(example, example, example),
                        of(c -> c.commands().orElseThrow()))
                .describe(
                        "with `engine: command`: [the site's commands](../operate/cold-standby.md#other-engines)");
    }

    /**
     * Returns the backup entry of a replicated database, identified by its port. The standby
     * already has the data, so it verifies the sets and unpacks them only on request.
     */
    static ColdDatabase replicated(String name, int port) {
        return new ColdDatabase(
                name,
                Engine.REPLICATED,
                "",
                port,
                "",
                Optional.empty(),
                true,
                true,
                false,
                List.of());
    }

    static void checkName(Section section, String name, Engine engine) {
        checkLength(section, name, engine);
        for (String suffix : SUFFIXES) {
            if (name.endsWith(suffix)) {
                section.report(
                        "name",
                        Phrase.of("name-of-restores", name, suffix),
                        Phrase.of("choose-another"));
            }
        }
    }

    /** Engines truncate or reject long names; some count characters, others bytes. */
    private static void checkLength(Section section, String name, Engine engine) {
        int characters = name.codePointCount(0, name.length());
        int bytes = CopiedName.bytes(name);
        int most = (engine.isMySqlFamily() ? 64 : 63) - LONGEST_SUFFIX;
        Phrase mend = Phrase.of("use-for-restore", most, "NAME" + SUFFIXES.get(0));
        if (engine == Engine.POSTGRESQL && bytes > most) {
            section.report(
                    "name",
                    bytes == characters
                            ? Phrase.of("has-characters", bytes)
                            : Phrase.of("has-bytes", bytes),
                    mend);
        } else if (engine != Engine.UNDERSTUDY && characters > most) {
            section.report("name", Phrase.of("has-characters", characters), mend);
        } else if (engine.isMySqlFamily()
                && CopiedName.bytesAsDirectory(name) > LONGEST_FILE - LONGEST_SUFFIX) {
            section.report(
                    "name",
                    Phrase.of("too-long-for-restore", "NAME" + SUFFIXES.get(0)),
                    Phrase.of("choose-shorter"));
        }
    }

    private void checkHost(Section section, String key, String host) {
        if (!HOST.matcher(host).matches()) {
            section.report(key, Phrase.of("is", host), Phrase.of("write-host"));
            return;
        }
        Optional<IpAddress> address = IpAddress.parse(host);
        boolean member =
                context.members().stream()
                        .map(m -> IpAddress.parse(m.address()))
                        .anyMatch(a -> a.isPresent() && a.equals(address));
        if (member || address.filter(moving::contains).isPresent()) {
            section.report(
                    key, Phrase.of("same-engine", host), Phrase.of("write-own-place", LOOPBACK));
        }
    }

    /** Returns a key for comparing database locations. */
    static String placeOf(ColdDatabase database) {
        boolean own = Set.of("localhost", "::1", LOOPBACK).contains(database.host());
        return switch (database.engine()) {
            case UNDERSTUDY -> "understudy " + database.name();
            case REPLICATED -> "replicated " + database.port();
            case H2, COMMAND ->
                    ConfigSyntax.of(database.engine())
                            + " "
                            + database.host()
                            + "/"
                            + database.name();
            case POSTGRESQL, MARIADB, MYSQL -> {
                String host = own ? LOOPBACK : database.host();
                yield host + ":" + database.port() + "/" + database.name();
            }
        };
    }
}
