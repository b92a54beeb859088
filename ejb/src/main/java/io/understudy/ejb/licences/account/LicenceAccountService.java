package io.understudy.ejb.licences.account;

import io.understudy.ejb.licences.LicenceChange;
import io.understudy.ejb.licences.LicenceErrors;
import io.understudy.ejb.licences.server.LicenceSettingRepository;
import io.understudy.ejb.licences.server.LicenceSiteEntity;
import io.understudy.ejb.licences.server.LicenceSiteRepository;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.Manages;
import io.understudy.ejb.management.ReadOnly;
import io.understudy.ejb.management.SortOrder;
import io.understudy.ejb.management.Versions;
import io.understudy.licences.store.LicenceFields;
import io.understudy.licences.view.ProductStanding;
import io.understudy.part.control.ServiceException;
import io.understudy.part.sheet.FieldFault;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.validation.constraints.NotNull;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Lists, creates, updates and deletes licence accounts. */
@Stateless
@Manages(BuiltInService.LICENCES)
public class LicenceAccountService {

    @Inject private LicenceAccountRepository accounts;
    @Inject private AccountGrantRepository grants;
    @Inject private LicenceSiteRepository sites;
    @Inject private LicenceSettingRepository settings;
    @Inject private AccountAuthorizer authorizer;
    @Inject private AccountAssembler assembler;

    /** Returns a page of the accounts that the caller may see. */
    @ReadOnly
    public LicenceAccounts list(
            AccountCaller caller, String text, SortOrder order, String after, int limit)
            throws ServiceException {
        List<LicenceAccountEntity> found = accounts.search(caller, text, order, after, limit + 1);
        List<Long> ids = found.stream().limit(limit).map(LicenceAccountEntity::id).toList();
        Map<Long, AccountRole> roles = grants.roles(caller, ids);
        Map<Long, List<ProductStanding>> usage = accounts.usage(ids);
        List<LicenceAccount> page = new ArrayList<>();
        for (LicenceAccountEntity account : found.subList(0, ids.size())) {
            AccountRole role = roles.get(account.id());
            // The role may have been removed since the search.
            if (role != null) {
                page.add(account.toView(role, usage.getOrDefault(account.id(), List.of())));
            }
        }
        String next = found.size() > limit ? ids.get(limit - 1).toString() : "";
        return new LicenceAccounts(page, accounts.count(caller, text), next);
    }

    /** Returns an account in which the caller has any role. */
    @ReadOnly
    public AccountSnapshot get(AccountCaller caller, long id) throws ServiceException {
        AccountRole role =
                authorizer.roleIn(caller, id).orElseThrow(() -> LicenceErrors.notFound(id));
        return assembler.snapshot(
                accounts.find(id).orElseThrow(() -> LicenceErrors.notFound(id)), role);
    }

    /** Creates an account of this server or of one of its sites. */
    public AccountContents create(
            @NotNull(message = LicenceErrors.NO_BODY) LicenceAccountRequest request)
            throws ServiceException {
        LicenceFields fields = new LicenceFields(0);
        String name = fields.needed("name", request.name());
        String note = fields.remark("note", request.note());
        String siteName = fields.optional("site", request.site());
        fields.check();
        Optional<LicenceSiteEntity> site = sites.findByName(siteName);
        if (site.isEmpty() && !siteName.isEmpty()) {
            fields.add("site", FieldFault.NOT_OFFERED, siteName);
            throw fields.refusal();
        }
        if (accounts.countAtSite(siteName) >= LicenceAccountRepository.MAX_ACCOUNTS) {
            throw LicenceErrors.invalid(
                    "licences-accounts-many", LicenceAccountRepository.MAX_ACCOUNTS);
        }
        requireFree(siteName, name);
        LicenceAccountEntity account = new LicenceAccountEntity(site.orElse(null), name, note);
        accounts.add(account);
        settings.synchroniseSoon();
        return assembler.snapshot(account).contents();
    }

    /** Changes an account's name or note, closes it or reopens it. */
    public LicenceChange<AccountSnapshot> update(
            AccountCaller caller,
            long id,
            @NotNull(message = LicenceErrors.NO_BODY) LicenceAccountRequest request)
            throws ServiceException {
        LicenceAccountEntity account = authorizer.require(caller, id, AccountRole.ADMINISTRATOR);
        LicenceFields fields = new LicenceFields(0);
        String name =
                request.name() == null ? account.name() : fields.needed("name", request.name());
        String note = request.note() == null ? null : fields.remark("note", request.note());
        fields.check();
        account.requireLocal();
        Versions.check(request.version(), account.version(), account.name());
        if (!name.equals(account.name())) {
            requireNoCentre(account);
            requireFree("", name);
        }
        AccountSnapshot before = assembler.snapshot(account);
        account.update(name, note, request.closed());
        settings.synchroniseSoon();
        return new LicenceChange<>(before, assembler.snapshot(account));
    }

    /** Deletes an account without entitlements and products, and returns what it was. */
    public AccountSnapshot delete(AccountCaller caller, long id) throws ServiceException {
        LicenceAccountEntity account = authorizer.require(caller, id, AccountRole.ADMINISTRATOR);
        account.requireLocal();
        requireNoCentre(account);
        AccountSnapshot before = assembler.snapshot(account);
        if (!accounts.deleteUnused(id)) {
            throw LicenceErrors.invalid("licences-account-in-use", account.name());
        }
        return before;
    }

    private void requireFree(String site, String name) throws ServiceException {
        if (accounts.existsAtSite(site, name)) {
            throw new ServiceException(
                    ServiceException.Kind.NAME_TAKEN, "licences-account-taken", name);
        }
    }

    /** The centre's next answer would bring the account back under its former name. */
    private void requireNoCentre(LicenceAccountEntity account) throws ServiceException {
        if (settings.centre().isPresent()) {
            throw LicenceErrors.invalid("licences-account-at-centre", account.name());
        }
    }
}
