package io.understudy.systemtests;

import static io.understudy.systemtests.Layout.ALPHA;

import io.understudy.systemtests.lab.Lab;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Kinds of access that 1.1.0 allows by default, and that an upgrade must deny. */
enum WideAccess {
    DATABASE_IN_CLEAR_TEXT,
    HAZELCAST_FOR_ANY_ACCOUNT,
    CA_FOR_ANY_NAME,
    SHORT_RADIUS_SECRET;

    private static final String HAZELCAST =
            """
            ss -Hltn | tr -d ']' | grep -oE '127\\.(12[89]|1[3-9][0-9]|2[0-9][0-9])\\.[0-9.]+:[0-9]+' | tr : / > ports
            test -s ports
            for port in $(cat ports); do
                setpriv --reuid=65534 timeout 2 bash -c "echo </dev/tcp/$port open" || true
            done
            """;

    /** Tries each, and returns those that succeed. */
    static Set<WideAccess> open(UpgradeSite site) {
        Set<WideAccess> open = EnumSet.allOf(WideAccess.class);
        open.removeIf(access -> !access.isOpen(site));
        return open;
    }

    /** Connects from the client's host. */
    static Connection connectInClearText(UpgradeSite site) throws SQLException {
        String url = "jdbc:postgresql://" + Lab.VIRTUAL_4 + "/radius?sslmode=disable";
        String password = site.quickStart().password();
        FutureTask<Connection> connection =
                new FutureTask<>(() -> DriverManager.getConnection(url, "radius", password));
        site.hosts().lab().place(BareHosts.CLIENT).run(connection);
        try {
            return connection.get();
        } catch (ExecutionException | InterruptedException e) {
            throw new SQLException(e.getMessage(), e);
        }
    }

    private boolean isOpen(UpgradeSite site) {
        return switch (this) {
            case DATABASE_IN_CLEAR_TEXT -> admitsClearText(site);
            case HAZELCAST_FOR_ANY_ACCOUNT ->
                    site.type(ALPHA, HAZELCAST).lines().anyMatch("open"::equals);
            case CA_FOR_ANY_NAME ->
                    !site.type(
                                    ALPHA,
                                    "openssl x509 -noout -text -in /var/lib/understudy/access/authority.pem")
                            .contains("Name Constraints");
            case SHORT_RADIUS_SECRET ->
                    site.type(
                                    ALPHA,
                                    "echo short | understudy radius clients add 192.0.2.9 && understudy radius clients remove 192.0.2.9 && echo accepted || true")
                            .contains("accepted");
        };
    }

    private static boolean admitsClearText(UpgradeSite site) {
        try (Connection connection = connectInClearText(site)) {
            return connection.isValid(5);
        } catch (SQLException e) {
            if (!e.getMessage().contains("no pg_hba.conf entry")) {
                throw new AssertionError(e);
            }
            return false;
        }
    }
}
