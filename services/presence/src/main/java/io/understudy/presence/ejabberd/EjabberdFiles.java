package io.understudy.presence.ejabberd;

import io.understudy.os.files.DurableFile;
import io.understudy.os.files.PrivateFiles;
import io.understudy.os.io.Digests;
import io.understudy.os.process.Account;
import io.understudy.os.process.ChildPrefix;
import io.understudy.presence.settings.PresenceSettings;
import java.io.IOException;
import java.io.InputStream;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * The files from which ejabberd starts. They are made anew for each start: all that must last is in
 * the database. Under root, ejabberd runs by the account of its package, which may write only to
 * {@code own}.
 */
public final class EjabberdFiles {

    static final String ACCOUNT = "ejabberd";
    static final boolean IS_ROOT = System.getProperty("user.name").equals("root");

    private static final String BUILD = "build.escript";
    private static final List<String> MODULES =
            List.of(
                    "ejabberd_auth_understudy.erl",
                    "ejabberd_sm_understudy.erl",
                    "mod_mam_understudy.erl",
                    "mod_muc_understudy.erl",
                    "mod_privacy_understudy.erl",
                    "mod_roster_understudy.erl",
                    "mod_shared_roster_understudy.erl",
                    "mod_understudy.erl",
                    "understudy_account.erl",
                    "understudy_affiliations.erl",
                    "understudy_delivery.erl",
                    "understudy_departed.erl",
                    "understudy_homes.erl",
                    "understudy_link.erl",
                    "understudy_login.erl",
                    "understudy_mailbox.erl",
                    "understudy_occupant.erl",
                    "understudy_orders.erl",
                    "understudy_pep.erl",
                    "understudy_poller.erl",
                    "understudy_receipts.erl",
                    "understudy_recipients.erl",
                    "understudy_room_messages.erl",
                    "understudy_rooms.erl",
                    "understudy_roster_sync.erl",
                    "understudy_sql.erl",
                    "understudy_stanzas.erl",
                    "understudy_streams.erl",
                    "understudy_upload.erl",
                    "understudy_upload_store.erl",
                    "understudy_web_client.erl",
                    "understudy_websocket.erl");
    private static final Duration BUILD_LIMIT = Duration.ofMinutes(2);
    private static final int SHORTEST_KEY = 32;

    private final PresenceSettings settings;
    private final Path directory;

    public EjabberdFiles(PresenceSettings settings) {
        this.settings = settings;
        this.directory = settings.data().toAbsolutePath();
    }

    /** Returns the name by which Erlang knows the server of a node with that address. */
    public static String nodeAt(String address) {
        return "presence@" + address;
    }

    /**
     * Writes all files.
     *
     * @param address of this node, for the link
     * @param listenAddress for clients
     * @return what starts ejabberd from them
     * @throws IOException if something is missing; the message says what to do
     */
    public ProcessBuilder prepare(String address, String listenAddress, DatabaseAddress database)
            throws IOException, InterruptedException {
        EjabberdInstallation installed = EjabberdInstallation.find(settings.ejabberdPrefix());
        InetAddress own = InetAddress.getByName(address);
        if (!(own instanceof Inet4Address)) {
            throw new IOException(
                    "the two presence servers speak IPv4 only, and this node has the address "
                            + address);
        }
        Files.createDirectories(directory);
        share(directory, "rwxr-x---");
        byte[] pem = Files.readAllBytes(settings.certificateFile());
        Path modules = modules(installed);
        Path certificate = write("certificate.pem", pem);
        Path configuration =
                write(
                        "ejabberd.yml",
                        EjabberdConfiguration.of(
                                        settings,
                                        listenAddress,
                                        installed,
                                        certificate,
                                        database,
                                        HexFormat.of().formatHex(derived("upload")),
                                        webClient())
                                .getBytes(StandardCharsets.UTF_8));
        Path link =
                write(
                        "link.conf",
                        link(write("link.key", derived("link"))).getBytes(StandardCharsets.UTF_8));
        Path home = home();
        List<String> command =
                ChildPrefix.ofHost()
                        .words(
                                "ejabberd",
                                IS_ROOT
                                        ? Optional.of(new Account(ACCOUNT, ACCOUNT))
                                        : Optional.empty());
        // Schedulers that spin would take processor time from the node's lease.
        command.addAll(
                List.of(
                        "erl +Bd +P 1000000 +Q 262144 +sbwt none +sbwtdcpu none +sbwtdio none +zdbbl 65536 -noinput"
                                .split(" ", -1)));
        command.addAll(
                List.of(
                        "-pa",
                        modules.toString(),
                        "-name",
                        nodeAt(address),
                        "-connect_all",
                        "false"));
        command.addAll(
                List.of(
                        "-start_epmd",
                        "false",
                        "-erl_epmd_port",
                        Integer.toString(settings.linkPort())));
        command.addAll(List.of("-proto_dist", "inet_tls", "-ssl_dist_optfile", link.toString()));
        command.addAll(
                List.of(
                        "-kernel",
                        "inet_dist_use_interface",
                        "{" + own.getHostAddress().replace('.', ',') + "}"));
        command.addAll(
                List.of("-kernel", "net_ticktime", "6", "-kernel", "dist_auto_connect", "never"));
        command.addAll(
                List.of(
                        "-kernel",
                        "logger",
                        "[{handler,default,logger_std_h,#{config=>#{type=>standard_error}}}]"));
        command.addAll(List.of("-mnesia", "dir", "\"spool\"", "-s", "ejabberd"));
        ProcessBuilder builder = erlang(command, installed).directory(home.toFile());
        builder.environment().put("HOME", home.toString());
        builder.environment().put("EJABBERD_CONFIG_PATH", configuration.toString());
        builder.environment().put("EJABBERD_LOG_PATH", home.resolve("ejabberd.log").toString());
        return builder;
    }

    private static ProcessBuilder erlang(List<String> command, EjabberdInstallation installed) {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment()
                .put(
                        "ERL_LIBS",
                        installed.libraries().stream()
                                .map(Path::toString)
                                .collect(Collectors.joining(":")));
        // A dump would have passwords and messages in it.
        builder.environment().put("ERL_CRASH_DUMP_BYTES", "0");
        return builder;
    }

    /** Compiles the modules, unless that was done of the same sources for the same ejabberd. */
    private Path modules(EjabberdInstallation installed) throws IOException, InterruptedException {
        Path modules = directory.resolve("modules");
        Map<String, byte[]> sources = new LinkedHashMap<>();
        for (String name : Stream.concat(Stream.of(BUILD), MODULES.stream()).toList()) {
            try (InputStream source = EjabberdFiles.class.getResourceAsStream(name)) {
                sources.put(name, source.readAllBytes());
            }
        }
        MessageDigest digest = Digests.sha256();
        sources.values().forEach(digest::update);
        Path application = installed.descriptor();
        String stamp =
                HexFormat.of().formatHex(digest.digest())
                        + " "
                        + application
                        + " "
                        + Files.getLastModifiedTime(application);
        Path stamped = modules.resolve("compiled");
        if (Files.exists(stamped) && Files.readString(stamped).equals(stamp)) {
            return modules;
        }
        DurableFile.removeTree(modules);
        share(Files.createDirectory(modules), "rwxr-x---");
        for (Map.Entry<String, byte[]> source : sources.entrySet()) {
            Files.write(modules.resolve(source.getKey()), source.getValue());
        }
        List<String> command = new ArrayList<>(List.of("escript", BUILD, "."));
        command.addAll(MODULES);
        HostCommand.run(
                "compiling the modules for " + installed.directory().getFileName(),
                erlang(command, installed).directory(modules.toFile()),
                BUILD_LIMIT);
        for (String module : MODULES) {
            share(modules.resolve(module.replace(".erl", ".beam")), "rw-r-----");
        }
        DurableFile.syncTree(modules);
        Files.writeString(stamped, stamp);
        return modules;
    }

    /** Unpacks the web client, and returns its directory. */
    private Path webClient() throws IOException {
        Path root = directory.resolve("web-client");
        DurableFile.removeTree(root);
        share(Files.createDirectory(root), "rwxr-x---");
        try (ZipInputStream zip =
                new ZipInputStream(EjabberdFiles.class.getResourceAsStream("web-client.zip"))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (entry.isDirectory()) {
                    share(Files.createDirectories(root.resolve(entry.getName())), "rwxr-x---");
                } else {
                    write("web-client/" + entry.getName(), zip.readAllBytes());
                }
            }
        }
        Path page = root.resolve("index.html");
        Files.writeString(page, Files.readString(page).replace("@DOMAIN@", settings.domain()));
        return root;
    }

    /** The link is TLS with a key that both have, and no other way to agree on one. */
    private static String link(Path key) {
        String options =
                """
                [{versions, ['tlsv1.2']}, {verify, verify_none}, {psk_identity, "understudy"},
                 {ciphers, [#{key_exchange => dhe_psk, cipher => aes_256_gcm, mac => aead, prf => sha384}]},
                 {user_lookup_fun, {fun understudy_link:key/3, %s}}]"""
                        .formatted(EjabberdConfiguration.quoted(key.toString()));
        return "%% coding: utf-8\n[{server, " + options + "},\n {client, " + options + "}].\n";
    }

    private byte[] derived(String purpose) throws IOException {
        String key = Files.readString(settings.keyFile(), StandardCharsets.ISO_8859_1).strip();
        if (key.length() < SHORTEST_KEY) {
            throw new IOException(
                    settings.keyFile()
                            + " is too short for a key: fill it by 'openssl rand -base64 32'");
        }
        return Digests.sha256().digest((purpose + " " + key).getBytes(StandardCharsets.ISO_8859_1));
    }

    /**
     * The account gets the directory last: root writes to nothing that the account could replace.
     */
    private Path home() throws IOException {
        Path home = directory.resolve("own");
        DurableFile.removeTree(home);
        Files.createDirectory(home, PrivateFiles.NEW_DIRECTORY);
        Path cookie =
                Files.writeString(
                        home.resolve(".erlang.cookie"),
                        HexFormat.of().formatHex(derived("cookie")));
        Files.setPosixFilePermissions(cookie, PosixFilePermissions.fromString("r--------"));
        if (IS_ROOT) {
            UserPrincipal account =
                    home.getFileSystem()
                            .getUserPrincipalLookupService()
                            .lookupPrincipalByName(ACCOUNT);
            Files.setOwner(cookie, account);
            Files.setOwner(home, account);
        }
        return home;
    }

    private Path write(String name, byte[] contents) throws IOException {
        Path file = Files.write(directory.resolve(name), contents);
        share(file, "rw-r-----");
        return file;
    }

    private void share(Path path, String permissions) throws IOException {
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(permissions));
        if (IS_ROOT) {
            Files.getFileAttributeView(path, PosixFileAttributeView.class)
                    .setGroup(
                            path.getFileSystem()
                                    .getUserPrincipalLookupService()
                                    .lookupPrincipalByGroupName(ACCOUNT));
        }
    }
}
