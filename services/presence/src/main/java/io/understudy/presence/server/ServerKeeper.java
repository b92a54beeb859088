package io.understudy.presence.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.understudy.part.health.KeyFingerprint;
import io.understudy.part.told.ToldState;
import io.understudy.presence.ejabberd.DatabaseAddress;
import io.understudy.presence.ejabberd.Ejabberd;
import io.understudy.presence.ejabberd.EjabberdFiles;
import io.understudy.presence.ejabberd.HostCommand;
import io.understudy.presence.home.ServedHomes;
import io.understudy.presence.settings.PresenceSettings;
import io.understudy.presence.view.ServerReport;
import io.understudy.presence.view.SessionCount;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/** The keeper starts ejabberd, starts it again when it has ended or hangs, and upgrades it. */
final class ServerKeeper implements Closeable {

    private static final System.Logger LOG = System.getLogger(ServerKeeper.class.getName());
    private static final Duration AFTER_FAILED_START = Duration.ofSeconds(3);
    private static final Duration AFTER_MISSING_FILE = Duration.ofMillis(250);
    private static final Duration UPGRADE_LIMIT = Duration.ofMinutes(30);
    private static final Duration HURRY_LIMIT = Duration.ofMillis(500);

    /** A server that takes orders and has not answered at its client port for so long hangs. */
    private static final Duration SILENT_PORT_LIMIT = Duration.ofSeconds(20);

    private final PresenceSettings settings;
    private final ToldState told;
    private final ServedHomes served;
    private final LongSupplier nanos;
    private final ReentrantLock ordering = new ReentrantLock();
    private final LoginSurge surge = new LoginSurge();
    private volatile Optional<Ejabberd> server = Optional.empty();
    private volatile Optional<Booked> booked = Optional.empty();
    private volatile ServerStanding standing = ServerStanding.down(ServerReport.State.STARTING, "");
    private volatile Upgraded upgraded = new Upgraded(0, "");
    private volatile OptionalLong portSilentSince = OptionalLong.empty();
    private volatile Optional<String> keyFingerprint = Optional.empty();
    private ServerOrders orders;
    private long nextStart;

    /**
     * An upgrade that has ended.
     *
     * @param trouble empty if it went well
     */
    record Upgraded(long number, String trouble) {}

    ServerKeeper(
            PresenceSettings settings, ToldState told, ServedHomes served, LongSupplier nanos) {
        this.settings = settings;
        this.told = told;
        this.served = served;
        this.nanos = nanos;
        nextStart = nanos.getAsLong();
    }

    ServerStanding standing() {
        return standing;
    }

    Upgraded upgraded() {
        return upgraded;
    }

    void hear(Booked word) {
        booked = Optional.of(word);
    }

    /** Returns the fingerprint of the key with which ejabberd was last started. */
    Optional<String> keyFingerprint() {
        return keyFingerprint;
    }

    /** Returns whether so many users are logging in that they prove the client port. */
    boolean isAdmittingUsers() {
        return surge.isUnderWay(nanos.getAsLong());
    }

    /** Takes the result of a probe of the client port. */
    void probed(boolean answered) {
        portSilentSince =
                answered
                        ? OptionalLong.empty()
                        : OptionalLong.of(portSilentSince.orElse(nanos.getAsLong()));
    }

    /** Does what is due. It is always called by the same thread, with which ejabberd ends. */
    void round() {
        ordering.lock();
        try {
            long upgrade = booked.map(one -> one.wishes().upgrade()).orElse(0L);
            if (upgrade > upgraded.number() && served.served().isEmpty()) {
                upgraded = new Upgraded(upgrade, upgrade());
            } else if (server.isEmpty()
                    && told.ownAddress().isPresent()
                    && nanos.getAsLong() - nextStart >= 0) {
                start();
            }
            order();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            ordering.unlock();
        }
    }

    /** Passes a word of the node on at once, unless the keeper is busy. */
    void hurry() {
        try {
            if (server.isPresent()
                    && ordering.tryLock(HURRY_LIMIT.toMillis(), TimeUnit.MILLISECONDS)) {
                try {
                    order();
                } finally {
                    ordering.unlock();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void order() throws InterruptedException {
        if (server.isPresent()) {
            try {
                standing = orders.give(booked);
                long now = nanos.getAsLong();
                SessionCount sessions = standing.report().sessions();
                surge.observe(sessions.active() + sessions.inactive(), now);
                if (now - portSilentSince.orElse(now) > SILENT_PORT_LIMIT.toNanos()) {
                    throw new IOException("ejabberd does not answer at port " + settings.port());
                }
            } catch (IOException e) {
                broken(e);
            }
        }
    }

    private void start() throws InterruptedException {
        try {
            DatabaseAddress database =
                    DatabaseAddress.of(told.writable().orElse(settings.database().addresses()));
            String key = Files.readString(settings.keyFile(), ISO_8859_1).strip();
            keyFingerprint = Optional.of(KeyFingerprint.of(key.getBytes(ISO_8859_1)));
            ProcessBuilder command =
                    new EjabberdFiles(settings)
                            .prepare(
                                    told.ownAddress().orElseThrow(),
                                    settings.listenAddress(told.addresses()),
                                    database);
            if (standing.report().state() == ServerReport.State.BROKEN) {
                standing = ServerStanding.down(ServerReport.State.STARTING, "");
            }
            Ejabberd started = new Ejabberd(command);
            orders = new ServerOrders(started, settings, told, served, nanos);
            server = Optional.of(started);
            LOG.log(System.Logger.Level.INFO, "ejabberd {0} takes users", started.version());
        } catch (IOException e) {
            nextStart =
                    nanos.getAsLong()
                            + (e instanceof FileSystemException
                                            ? AFTER_MISSING_FILE
                                            : AFTER_FAILED_START)
                                    .toNanos();
            broken(e);
        }
    }

    private void broken(IOException cause) {
        close();
        String why =
                cause instanceof FileSystemException file
                        ? file.getFile()
                                + " cannot be used ("
                                + cause.getClass().getSimpleName()
                                + ")"
                        : cause.getMessage();
        if (!why.equals(standing.report().trouble())) {
            LOG.log(System.Logger.Level.WARNING, "{0}; it is started again", why);
        }
        standing = ServerStanding.down(ServerReport.State.BROKEN, why);
    }

    /**
     * Returns what went wrong; empty if nothing did. After a command that failed, what is there is
     * started.
     */
    private String upgrade() throws InterruptedException {
        standing = ServerStanding.down(ServerReport.State.UPGRADING, "");
        close();
        String trouble = "";
        try {
            if (settings.upgradeCommand().isPresent()) {
                HostCommand.run(
                        "the upgrade command",
                        new ProcessBuilder("/bin/sh", "-c", settings.upgradeCommand().get()),
                        UPGRADE_LIMIT);
            }
        } catch (IOException e) {
            trouble = e.getMessage();
        }
        start();
        order();
        return trouble.isEmpty() ? standing.report().trouble() : trouble;
    }

    @Override
    public void close() {
        server.ifPresent(Ejabberd::close);
        server = Optional.empty();
        portSilentSince = OptionalLong.empty();
    }
}
