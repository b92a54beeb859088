package io.understudy.presence.server;

import io.understudy.part.health.DatabaseStatus;
import io.understudy.part.health.ServiceFault;
import io.understudy.part.store.BoundSql;
import io.understudy.part.store.WritableCopy;
import io.understudy.part.told.ToldState;
import io.understudy.presence.home.DomainGroups;
import io.understudy.presence.home.GroupHomes;
import io.understudy.presence.home.HomeBook;
import io.understudy.presence.home.ServedHomes;
import io.understudy.presence.settings.PresenceSettings;
import io.understudy.presence.store.PresenceTables;
import io.understudy.presence.store.ServerBook;
import io.understudy.presence.store.audit.PasswordChange;
import java.io.Closeable;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The presence service's talk with the database: it writes homes and its report, and reads wishes.
 */
final class BookRounds implements Closeable {

    private static final System.Logger LOG = System.getLogger(BookRounds.class.getName());

    private final PresenceSettings settings;
    private final ToldState told;
    private final ServedHomes served;
    private final ServerKeeper keeper;
    private final WritableCopy copy;
    private final DatabaseStatus status = DatabaseStatus.ofPeriodicTask();
    private volatile boolean inCharge;
    private Connection connection;
    private Optional<GroupHomes> adopted = Optional.empty();
    private String said = "";

    BookRounds(PresenceSettings settings, ToldState told, ServedHomes served, ServerKeeper keeper) {
        this.settings = settings;
        this.told = told;
        this.served = served;
        this.keeper = keeper;
        copy = new WritableCopy(() -> told.place(settings.database()), PresenceTables.SCHEMA);
    }

    /** A round that fails says so once, and is tried again. */
    void round() {
        if (told.writable().isEmpty()) {
            return;
        }
        try {
            if (!copy.isConnected()) {
                connection = copy.connect();
                PasswordChange.SCHEMA.bringUpToDate(connection);
                BoundSql.change(
                        connection,
                        "UPDATE understudy_presence_setting SET default_contact_group = ?",
                        settings.defaultContactGroup());
                connection.commit();
                PresenceTables.addEjabberd(connection, settings.tablesFile());
            }
            talk();
            status.succeeded();
            said = "";
        } catch (SQLException | IOException e) {
            status.failed(e);
            copy.close();
            String why = e.toString().lines().findFirst().orElse("");
            if (!why.equals(said)) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "the database is not told how this server is: {0}; it is tried again",
                        why);
            }
            said = why;
        }
    }

    private void talk() throws SQLException {
        DomainGroups domain = DomainGroups.read(told);
        boolean first = domain.isInFirstGroup(settings.node());
        List<String> others = domain.nodesOfOtherGroups(settings.node());
        // A group that is being removed must not write its homes again.
        Optional<GroupHomes> group = served.group().filter(any -> first);
        if (group.isPresent() && !group.equals(adopted)) {
            HomeBook.adopt(connection, group.get());
            connection.commit();
        }
        adopted = group;
        // Read before the report, which is then at least as new.
        ServerKeeper.Upgraded upgraded = keeper.upgraded();
        ServerBook.upgraded(connection, settings.node(), upgraded.number(), upgraded.trouble());
        ServerBook.Wishes wishes =
                ServerBook.report(connection, settings.node(), keeper.standing().report());
        if (first && told.isActive(settings.node())) {
            List<String> nodes = new ArrayList<>(others);
            nodes.addAll(List.of(settings.node(), told.otherNode().orElse("")));
            ServerBook.keepOnly(connection, nodes);
            PresenceTables.tidy(connection);
            if (settings.features().archiveRetention().isPresent()) {
                PresenceTables.expireArchive(
                        connection, settings.features().archiveRetention().get());
            }
        }
        Booked booked =
                new Booked(
                        HomeBook.group(connection), wishes, ServerBook.working(connection, others));
        connection.commit();
        keeper.hear(booked);
        inCharge = first && told.isActive(settings.node());
    }

    /** Returns whether this node maintains the tables, which are then ready. Any thread. */
    boolean isInCharge() {
        return inCharge;
    }

    @Override
    public void close() {
        copy.close();
    }

    /** Returns why its work in the database fails, if it does. Any thread. */
    Optional<ServiceFault> fault() {
        return status.fault();
    }
}
