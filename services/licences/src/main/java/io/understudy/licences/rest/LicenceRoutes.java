package io.understudy.licences.rest;

import io.understudy.licences.account.AccountBook;
import io.understudy.licences.account.AccountRole;
import io.understudy.licences.account.AccountVisitor;
import io.understudy.licences.account.EntitlementBook;
import io.understudy.licences.centre.CentreCall;
import io.understudy.licences.file.SignedFile;
import io.understudy.licences.file.SignedKind;
import io.understudy.licences.pair.ClassRows;
import io.understudy.licences.pair.PairLicences;
import io.understudy.licences.product.RegistrationList;
import io.understudy.licences.view.AccountContents;
import io.understudy.licences.view.AccountEntry;
import io.understudy.licences.view.BroughtFile;
import io.understudy.licences.view.ClassRule;
import io.understudy.licences.view.Entitlement;
import io.understudy.licences.view.LicenceServer;
import io.understudy.licences.view.NameReport;
import io.understudy.licences.view.ProductAddress;
import io.understudy.licences.view.RegistrationTokenOrder;
import io.understudy.part.control.ControlRequest;
import io.understudy.part.control.ControlRoutes;
import io.understudy.part.control.ServiceException;
import io.understudy.part.store.Connections;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The questions of the console, by method and first word of the path; each is one transaction. */
public final class LicenceRoutes implements ControlRoutes {

    private final Connections connections;
    private final LicenceBooks books;
    private final String instance;
    private final Map<String, Route> routes = new HashMap<>();

    private interface Asked {
        Object answer(Connection connection, ControlRequest inquiry)
                throws SQLException, ServiceException;
    }

    private interface Deed {
        void run(Connection connection, ControlRequest inquiry)
                throws SQLException, ServiceException;
    }

    /**
     * @param instance whose service this is
     */
    public LicenceRoutes(
            Connections connections, LicenceBooks books, CentreCall call, String instance) {
        this.connections = connections;
        this.books = books;
        this.instance = instance;
        addAccounts();
        addRegistrations();
        addServer(call);
        addPairs();
        LicenceSheets sheets = new LicenceSheets(connections, books);
        routes.put("GET tables", q -> sheets.export(q.name()));
        routes.put("GET imports", q -> sheets.past());
        routes.put("POST imports", sheets::bring);
        routes.put("DELETE imports", q -> sheets.undo(q.number()));
    }

    @Override
    public Optional<Route> route(String method, String word) {
        return Optional.ofNullable(routes.get(method + " " + word))
                .map(
                        route ->
                                inquiry -> {
                                    bindRoles(who(inquiry));
                                    return route.answer(inquiry);
                                });
    }

    /** While no copy takes changes, the roles still apply, and a later request binds them. */
    private void bindRoles(AccountVisitor who) throws SQLException {
        if (!who.id().isEmpty()
                && connections.read(who::hasUnboundRoles)
                && connections.isWritable()) {
            connections.change(who::bindRoles);
        }
    }

    private void reads(String route, Asked asked) {
        routes.put(route, q -> connections.read(c -> asked.answer(c, q)));
    }

    private void changes(String route, Asked asked) {
        routes.put(route, q -> connections.change(c -> asked.answer(c, q)));
    }

    /** The answer is how things stand afterwards. */
    private void changes(String route, Deed deed, Asked afterwards) {
        changes(
                route,
                (c, q) -> {
                    deed.run(c, q);
                    return afterwards.answer(c, q);
                });
    }

    /**
     * A change within the account that the path numbers, by somebody with at least a role there.
     */
    private void inAccount(String route, AccountRole least, Deed deed) {
        changes(
                route,
                (c, q) -> {
                    who(q).require(c, q.number(), least);
                    AccountContents before = contents(c, who(q), q.number());
                    deed.run(c, q);
                    // An administrator of the account may have taken themselves out.
                    return List.of(before, contents(c, AccountVisitor.ALL, q.number()));
                });
    }

    private static AccountVisitor who(ControlRequest inquiry) {
        String created = inquiry.text("whoCreated");
        return new AccountVisitor(
                inquiry.text("who"),
                inquiry.text("whoId"),
                created.isEmpty() ? Instant.EPOCH : Instant.parse(created),
                inquiry.flag("everywhere"));
    }

    private AccountContents contents(Connection connection, AccountVisitor who, long id)
            throws SQLException, ServiceException {
        return new AccountContents(
                books.accounts().find(connection, who, id),
                books.accounts().people(connection, id),
                EntitlementBook.of(connection, List.of(id)).stream()
                        .map(EntitlementBook.Owned::entitlement)
                        .toList(),
                books.tokens().of(connection, id),
                books.centre().state(connection).isEmpty());
    }

    private void addAccounts() {
        AccountBook accounts = books.accounts();
        reads(
                "GET accounts",
                (c, q) ->
                        q.name().isEmpty()
                                ? accounts.list(
                                        c, who(q), q.text("text"), q.text("after"), q.limit())
                                : contents(c, who(q), q.number()));
        changes(
                "POST accounts",
                (c, q) -> {
                    long id = accounts.make(c, q.as(AccountEntry.class));
                    books.centre().soon(c);
                    return contents(c, who(q), id);
                });
        inAccount(
                "PUT accounts",
                AccountRole.ADMINISTRATOR,
                (c, q) -> {
                    accounts.change(c, q.number(), q.as(AccountEntry.class));
                    books.centre().soon(c);
                });
        inAccount(
                "PUT people",
                AccountRole.ADMINISTRATOR,
                (c, q) -> {
                    // Refused here, so that only those who may give roles learn which names exist.
                    if (q.flag("unknown") && !q.text("role").isEmpty()) {
                        throw new ServiceException(
                                ServiceException.Kind.MALFORMED_REQUEST,
                                "licences-person-unknown",
                                q.text("person"));
                    }
                    accounts.name(
                            c, q.number(), q.text("person"), q.text("holder"), q.text("role"));
                });
        reads("GET grants", (c, q) -> accounts.grants(c, q.number()));
        inAccount(
                "PUT entitlements",
                AccountRole.ADMINISTRATOR,
                (c, q) -> {
                    books.centre().requireIssuer(c);
                    EntitlementBook.enter(c, q.number(), q.as(Entitlement.class));
                });
        inAccount(
                "DELETE entitlements",
                AccountRole.ADMINISTRATOR,
                (c, q) -> EntitlementBook.withdraw(c, q.number(), q.text("name")));
        reads("POST entitlement-file", (c, q) -> books.sites().entitlements(c, q.number()));
        changes(
                "POST tokens",
                (c, q) -> {
                    who(q).require(c, q.number(), AccountRole.OPERATOR);
                    return books.tokens()
                            .make(c, q.number(), q.as(RegistrationTokenOrder.class), q.text("who"));
                });
        inAccount(
                "DELETE tokens",
                AccountRole.OPERATOR,
                (c, q) -> books.tokens().revoke(c, q.number(), Long.parseLong(q.text("token"))));
    }

    private void addRegistrations() {
        reads(
                "GET registrations",
                (c, q) ->
                        RegistrationList.find(
                                c,
                                who(q),
                                new RegistrationList.Search(
                                        q.text("account"),
                                        q.text("state"),
                                        q.text("text"),
                                        q.text("after"),
                                        q.limit()),
                                books.name().now(c)));
        changes(
                "DELETE registrations",
                (c, q) -> books.desk().remove(c, who(q), q.name()),
                (c, q) -> Map.of("identity", q.name()));
        reads(
                "GET address",
                (c, q) -> new ProductAddress(books.name().url(c), books.keys().authority(c)));
    }

    private LicenceServer server(Connection connection, ControlRequest inquiry)
            throws SQLException, ServiceException {
        return new LicenceServer(
                instance,
                books.name().check(connection, books.name().now(connection)),
                books.keys().fingerprint(connection),
                books.centre().state(connection).orElse(null),
                books.sites().list(connection));
    }

    private void addServer(CentreCall call) {
        reads("GET server", this::server);
        routes.put("PUT name", this::rename);
        routes.put(
                "POST synchronisation",
                q -> {
                    call.now();
                    return connections.read(c -> books.centre().state(c).orElseThrow());
                });
        changes("POST request", (c, q) -> books.centre().request(c));
        changes("POST files", this::bring);
        changes("DELETE centre", (c, q) -> books.centre().leave(c), (c, q) -> Map.of());
        changes("POST sites", (c, q) -> books.sites().invite(c, q.text("name")));
        changes(
                "DELETE sites",
                (c, q) -> books.sites().remove(c, q.number()),
                (c, q) -> books.sites().list(c));
    }

    /** The name server is asked before the change begins, which others would wait for. */
    private NameReport rename(ControlRequest inquiry) throws SQLException, ServiceException {
        NameReport checked = connections.read(c -> books.name().check(c, inquiry.text("name")));
        return inquiry.flag("dryRun")
                ? checked
                : connections.change(
                        c -> {
                            books.name().change(c, checked);
                            books.centre().soon(c);
                            return checked;
                        });
    }

    private BroughtFile bring(Connection connection, ControlRequest inquiry)
            throws SQLException, ServiceException {
        SignedFile file =
                SignedFile.read(
                        inquiry.body(),
                        SignedKind.INVITATION,
                        SignedKind.ENTITLEMENTS,
                        SignedKind.REQUEST,
                        SignedKind.ANSWER);
        BroughtFile brought =
                switch (file.kind()) {
                    case INVITATION -> books.centre().join(connection, file);
                    case REQUEST -> books.sites().answer(connection, file, "");
                    default -> books.centre().take(connection, file, Optional.empty());
                };
        if (!inquiry.flag("dryRun")) {
            return brought;
        }
        connection.rollback();
        return new BroughtFile(
                brought.kind(),
                brought.from(),
                brought.fingerprint(),
                brought.accounts(),
                brought.entitlements(),
                null);
    }

    private void addPairs() {
        PairLicences pairs = books.pairs();
        Asked all = (c, q) -> pairs.all(c);
        reads("GET pair", all);
        reads("POST host-file", (c, q) -> pairs.identity(c, q.text("node"), q.text("applicant")));
        reads(
                "POST pair-licences",
                (c, q) ->
                        pairs.issue(
                                c,
                                SignedFile.read(q.body(), SignedKind.HOST),
                                q.text("product"),
                                q.text("ends")));
        changes(
                "POST activations",
                (c, q) ->
                        pairs.activate(
                                c,
                                SignedFile.read(q.body(), SignedKind.PAIR),
                                q.text("node"),
                                q.text("role")),
                all);
        changes("DELETE activations", (c, q) -> pairs.deactivate(c, q.number()), all);
        changes("PUT classes", (c, q) -> new ClassRows().enter(c, q.as(ClassRule.class)), all);
        changes("DELETE classes", (c, q) -> ClassRows.remove(c, List.of(q.name())), all);
    }
}
