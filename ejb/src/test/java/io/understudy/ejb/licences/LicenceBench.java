package io.understudy.ejb.licences;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.ejb.licences.account.AccountCaller;
import io.understudy.ejb.licences.account.AccountRoleRequest;
import io.understudy.ejb.licences.account.AccountRoleService;
import io.understudy.ejb.licences.account.EntitlementRequest;
import io.understudy.ejb.licences.account.EntitlementService;
import io.understudy.ejb.licences.account.LicenceAccountRequest;
import io.understudy.ejb.licences.account.LicenceAccountService;
import io.understudy.ejb.licences.account.RegistrationTokenRequest;
import io.understudy.ejb.licences.account.RegistrationTokenService;
import io.understudy.ejb.licences.account.RoleHolder;
import io.understudy.ejb.licences.pair.ActivationService;
import io.understudy.ejb.licences.pair.HostFileRequest;
import io.understudy.ejb.licences.pair.PairLicenceService;
import io.understudy.ejb.licences.registration.RegistrationService;
import io.understudy.ejb.licences.server.InvitationRequest;
import io.understudy.ejb.licences.server.LicenceServerService;
import io.understudy.ejb.licences.server.LicenceSiteService;
import io.understudy.ejb.licences.server.NameReport;
import io.understudy.ejb.licences.server.ServerNameRequest;
import io.understudy.ejb.licences.server.SynchronisationService;
import io.understudy.ejb.licences.sheet.LicenceExportService;
import io.understudy.ejb.management.BeanContainer;
import io.understudy.ejb.management.SortOrder;
import io.understudy.licences.bench.LicenceDaemon;
import io.understudy.licences.view.BroughtFile;
import io.understudy.part.control.ServiceException;
import io.understudy.part.sheet.SheetWriter;
import io.understudy.part.store.PartPostgres;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.function.Executable;

/** A real licence daemon together with the service beans that manage it. */
public final class LicenceBench extends LicenceDaemon {

    /** Administers all accounts. */
    public static final AccountCaller ROOT = new AccountCaller("root", "", Instant.EPOCH, true);

    private static final ObjectMapper JSON = new ObjectMapper();

    private final BeanContainer beans;

    public LicenceBench(PartPostgres postgres, Path directory) throws Exception {
        super(postgres, directory);
        beans = new BeanContainer(directory.resolve("run"), clock);
    }

    public <T> T bean(Class<T> type) {
        return beans.get(type);
    }

    /** Returns a view as the REST API sends it. */
    public static JsonNode json(Object view) {
        return JSON.valueToTree(view);
    }

    /** Returns the key of a call's refusal, or the field and code of its first fault. */
    public static String refusal(Executable call) {
        ServiceException refusal = assertThrows(ServiceException.class, call);
        return refusal.faults().stream()
                .map(fault -> fault.field() + " " + fault.code())
                .findFirst()
                .orElse(refusal.key());
    }

    public LicenceAccountService accounts() {
        return bean(LicenceAccountService.class);
    }

    public EntitlementService entitlements() {
        return bean(EntitlementService.class);
    }

    public RegistrationTokenService tokens() {
        return bean(RegistrationTokenService.class);
    }

    public RegistrationService registrations() {
        return bean(RegistrationService.class);
    }

    public LicenceServerService server() {
        return bean(LicenceServerService.class);
    }

    public LicenceSiteService sites() {
        return bean(LicenceSiteService.class);
    }

    public SynchronisationService synchronisation() {
        return bean(SynchronisationService.class);
    }

    /** Creates an account and returns its ID. */
    public long account(String name) throws ServiceException {
        return accounts()
                .create(new LicenceAccountRequest(name, null, null, null, null))
                .account()
                .id();
    }

    public JsonNode contents(long account) throws ServiceException {
        return json(accounts().get(ROOT, account).contents());
    }

    /** Returns the first account that matches a name; a missing node if there is none. */
    public JsonNode named(String name) throws ServiceException {
        return json(accounts().list(ROOT, name, SortOrder.of("name"), "", 1)).at("/accounts/0");
    }

    /** Saves an entitlement for the product Router, without a term. */
    public void entitle(long account, String name, int count) throws ServiceException {
        entitlements()
                .save(
                        ROOT,
                        account,
                        new EntitlementRequest(
                                name, "Router", count, "", "", List.of("vpn"), null));
    }

    /** Returns the text of a new token for any product, valid for a day. */
    public String token(long account, int most) throws ServiceException {
        return tokens().create(ROOT, account, new RegistrationTokenRequest("", "", 1, most))
                .token();
    }

    /** Assigns a role that is not bound to a permanent ID. */
    public void assign(AccountCaller caller, long account, String person, String role)
            throws ServiceException {
        bean(AccountRoleService.class)
                .assign(
                        caller,
                        account,
                        new AccountRoleRequest(person, role, null),
                        name -> Optional.of(new RoleHolder(name, "")));
    }

    public String invite(String site) throws ServiceException {
        return sites().invite(new InvitationRequest(site)).text();
    }

    public BroughtFile apply(String file) throws ServiceException {
        return synchronisation().applyFile(file.getBytes(UTF_8), false);
    }

    public NameReport rename(String name) throws ServiceException {
        return server().rename(new ServerNameRequest(name, null));
    }

    public String hostFile(String node) throws ServiceException {
        return bean(PairLicenceService.class)
                .hostFile(new HostFileRequest(node, "", null, null))
                .text();
    }

    /** Issues a licence for the product NMS. */
    public String issue(String hostFile, String ends) throws ServiceException {
        return bean(PairLicenceService.class)
                .issue(hostFile.getBytes(UTF_8), "NMS", ends)
                .file()
                .text();
    }

    public void activate(String node, String role, String licence) throws ServiceException {
        bean(ActivationService.class).activate(licence.getBytes(UTF_8), node, role);
    }

    public String export(String kind) throws ServiceException {
        StringWriter csv = new StringWriter();
        bean(LicenceExportService.class).export(kind, new SheetWriter(csv));
        return csv.toString();
    }

    @Override
    public void close() throws IOException {
        try (beans) {
            super.close();
        }
    }
}
