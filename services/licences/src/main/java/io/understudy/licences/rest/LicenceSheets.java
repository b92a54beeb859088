package io.understudy.licences.rest;

import io.understudy.licences.account.AccountBook;
import io.understudy.licences.account.AccountRows;
import io.understudy.licences.account.AccountVisitor;
import io.understudy.licences.account.EntitlementBook;
import io.understudy.licences.account.EntitlementRows;
import io.understudy.licences.pair.ClassRows;
import io.understudy.licences.product.RegistrationList;
import io.understudy.licences.view.Entitlement;
import io.understudy.licences.view.LicenceAccount;
import io.understudy.licences.view.LicenceAccounts;
import io.understudy.licences.view.ListedRegistrations;
import io.understudy.part.control.ControlRequest;
import io.understudy.part.control.ServiceException;
import io.understudy.part.sheet.SheetImport;
import io.understudy.part.sheet.SheetWriter;
import io.understudy.part.store.Connections;
import io.understudy.part.view.PastImport;
import io.understudy.part.view.SheetReport;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Accounts, entitlements, classes and registrations as tables; the first three can be brought in.
 */
final class LicenceSheets {

    private static final String ENTITLEMENTS = "entitlements";
    private static final int MOST_EXPORTED = 200_000;

    private final Connections connections;
    private final LicenceBooks books;

    LicenceSheets(Connections connections, LicenceBooks books) {
        this.connections = connections;
        this.books = books;
    }

    private SheetImport imports() throws SQLException {
        return connections.read(
                c ->
                        new SheetImport(
                                connections,
                                "understudy_licence_import",
                                Map.of(
                                        "accounts",
                                        new AccountRows(AccountBook.count(c, 0)),
                                        ENTITLEMENTS,
                                        new EntitlementRows(c),
                                        "classes",
                                        new ClassRows())));
    }

    List<PastImport> past() throws SQLException {
        return new SheetImport(connections, "understudy_licence_import", Map.of()).past();
    }

    SheetReport bring(ControlRequest inquiry) throws SQLException, ServiceException {
        if (inquiry.text("kind").equals(ENTITLEMENTS)) {
            connections.read(
                    c -> {
                        books.centre().requireIssuer(c);
                        return null;
                    });
        }
        return imports().bring(SheetImport.Request.of(inquiry));
    }

    PastImport undo(long id) throws SQLException, ServiceException {
        return imports().undo(id);
    }

    String export(String kind) throws SQLException, ServiceException {
        SheetWriter table = new SheetWriter();
        return connections.read(
                c -> {
                    switch (kind) {
                        case "accounts" -> accounts(c, table);
                        case ENTITLEMENTS -> entitlements(c, table);
                        case "usage" -> usage(c, table);
                        case "registrations" -> registrations(c, table);
                        case "classes" -> classes(c, table);
                        default ->
                                throw new ServiceException(
                                        ServiceException.Kind.NOT_FOUND,
                                        "sheet-kind",
                                        kind,
                                        "accounts, entitlements, usage, registrations, classes");
                    }
                    return table.toString();
                });
    }

    private void accounts(Connection connection, SheetWriter table) throws SQLException {
        table.add(List.of("account", "note"));
        books.accounts().own(connection).forEach(one -> table.add(List.of(one.name(), one.note())));
    }

    private List<LicenceAccount> everyAccount(Connection connection)
            throws SQLException, ServiceException {
        LicenceAccounts all =
                books.accounts().list(connection, AccountVisitor.ALL, "", "", MOST_EXPORTED);
        requireWhole(all.next());
        return all.accounts();
    }

    private static void requireWhole(String next) throws ServiceException {
        if (!next.isEmpty()) {
            throw new ServiceException(
                    ServiceException.Kind.MALFORMED_REQUEST,
                    "licences-export-large",
                    MOST_EXPORTED);
        }
    }

    private void entitlements(Connection connection, SheetWriter table)
            throws SQLException, ServiceException {
        Map<Long, LicenceAccount> accounts =
                everyAccount(connection).stream()
                        .collect(Collectors.toMap(LicenceAccount::id, one -> one));
        table.add(EntitlementRows.HEADINGS);
        for (EntitlementBook.Owned owned : EntitlementBook.of(connection, accounts.keySet())) {
            Entitlement one = owned.entitlement();
            LicenceAccount account = accounts.get(owned.account());
            table.add(
                    List.of(
                            one.name(),
                            account.name(),
                            account.site(),
                            one.product(),
                            one.count(),
                            one.begins(),
                            one.ends(),
                            String.join(", ", one.features())));
        }
    }

    private void usage(Connection connection, SheetWriter table)
            throws SQLException, ServiceException {
        table.add(
                List.of(
                        "account",
                        "site",
                        "product",
                        "registered",
                        "used",
                        "entitled",
                        "state",
                        "grace ends"));
        for (LicenceAccount account : everyAccount(connection)) {
            account.products()
                    .forEach(
                            one ->
                                    table.add(
                                            List.of(
                                                    account.name(),
                                                    account.site(),
                                                    one.product(),
                                                    one.registered(),
                                                    one.used(),
                                                    one.entitled(),
                                                    one.state(),
                                                    one.graceEnds())));
        }
    }

    private static void registrations(Connection connection, SheetWriter table)
            throws SQLException, ServiceException {
        ListedRegistrations all =
                RegistrationList.find(
                        connection,
                        AccountVisitor.ALL,
                        new RegistrationList.Search("", "", "", "", MOST_EXPORTED),
                        "");
        requireWhole(all.next());
        table.add(
                List.of(
                        "identity",
                        "account",
                        "product",
                        "host",
                        "version",
                        "state",
                        "used",
                        "reports",
                        "registered",
                        "seen"));
        all.registrations()
                .forEach(
                        one ->
                                table.add(
                                        List.of(
                                                one.identity(),
                                                one.account(),
                                                one.product(),
                                                one.host(),
                                                one.version(),
                                                one.state(),
                                                one.used(),
                                                one.reports(),
                                                one.registered(),
                                                one.seen())));
    }

    private static void classes(Connection connection, SheetWriter table) throws SQLException {
        table.add(List.of("class", "backs", "backs two"));
        ClassRows.all(connection)
                .forEach(
                        one ->
                                table.add(
                                        List.of(
                                                one.name(),
                                                String.join(", ", one.backs()),
                                                String.join(", ", one.backsTwo()))));
    }
}
