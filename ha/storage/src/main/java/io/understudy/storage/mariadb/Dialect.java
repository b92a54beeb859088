package io.understudy.storage.mariadb;

import io.understudy.storage.adoption.AdoptedServer;
import io.understudy.storage.adoption.ServerKind;
import io.understudy.storage.adoption.ServerLayout;
import io.understudy.storage.replica.DatabasePlace;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** What differs between MariaDB and MySQL. Implementations hold no state. */
public interface Dialect {
    /**
     * The names of the programs.
     *
     * @param backup must be installed to unpack a backup
     */
    record Programs(String server, String client, String binlog, String check, String backup) {}

    /**
     * How a copy of a running server is sent.
     *
     * @param mark begins the stream
     * @param extraFiles matches the small files of the data directory that the backup program
     *     leaves out
     * @param silence how long the backup program may write nothing
     */
    record SeedFormat(String mark, String extraFiles, Duration silence) {}

    Programs programs();

    SeedFormat seedFormat();

    ServerKind kind();

    ReplicationChannel channel(
            DatabasePlace place, AdoptedServer host, MariaDbServer server, Connections own);

    /** Returns the options for the binary log, which also apply to a server started by hand. */
    List<String> logOptions();

    /** Returns the further options of the node's server. */
    List<String> replicationOptions(DatabasePlace place, AdoptedServer host, SiteOptions site)
            throws IOException;

    /** Returns the options with which a restored copy is opened. */
    List<String> restoreOptions(Path data);

    /** Returns the statements that create an account, or reset one that exists. */
    List<String> createAccount(String account, String password, String require);

    /**
     * Returns the query whose result changes with Understudy's accounts; see {@link OwnAccounts}.
     */
    String accountsQuery();

    /** Returns the condition for tables whose rows a seed or a backup leaves out. */
    String uncopiedEngines();

    /**
     * Returns the command that unpacks its input, which {@link ReplicationChannel#backUp} wrote.
     */
    List<String> extractCommand(ServerLayout layout, Path into);

    /** Makes an unpacked copy ready for its first start, and returns the GTIDs to set then. */
    String prepare(SeedUnpacker unpacker, Path copy) throws IOException, InterruptedException;

    /** Returns GTIDs for a restored copy, at which a standby of the replaced data cannot resume. */
    String leap(String position, Instant restored);
}
