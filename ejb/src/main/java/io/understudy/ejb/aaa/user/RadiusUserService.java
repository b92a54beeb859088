package io.understudy.ejb.aaa.user;

import io.understudy.ejb.aaa.RadiusConfiguration;
import io.understudy.ejb.aaa.Updated;
import io.understudy.ejb.aaa.rule.RadiusFields;
import io.understudy.ejb.aaa.totp.UserTokenRepository;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.Manages;
import io.understudy.ejb.management.ReadOnly;
import io.understudy.ejb.management.SortOrder;
import io.understudy.ejb.management.Versions;
import io.understudy.part.control.ServiceException;
import io.understudy.part.sheet.SheetWriter;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.time.ZoneId;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Manages RADIUS users. Each method is one container transaction. The daemons on both nodes notice
 * a commit by themselves, through a counter that triggers on the tables increment.
 */
@Stateless
@Manages(BuiltInService.AAA)
public class RadiusUserService {

    private static final int EXPORT_PAGE = 10_000;

    @Inject private RadiusUserRepository users;
    @Inject private UserTokenRepository tokens;
    @Inject private RadiusConfiguration configuration;

    /**
     * Returns a page of users.
     *
     * @param after the last name of the previous page; empty for the first page
     */
    @ReadOnly
    public NetworkUsers list(UserFilter filter, SortOrder order, String after, int limit)
            throws ServiceException {
        Function<StoredUser, NetworkUser> view = viewer();
        RadiusUserRepository.NamePage page = users.search(filter, order, after, limit);
        return new NetworkUsers(
                users.findAll(page).stream().map(view).toList(),
                page.total(),
                page.names().size() < limit ? "" : page.names().get(limit - 1));
    }

    /** Returns a user, if there is one with this name. */
    @ReadOnly
    public Optional<NetworkUser> find(String name) throws ServiceException {
        Function<StoredUser, NetworkUser> view = viewer();
        return users.find(name).map(view);
    }

    /** Returns a user, or fails with {@code NOT_FOUND}. */
    @ReadOnly
    public NetworkUser get(String name) throws ServiceException {
        return viewer().apply(require(name));
    }

    /** Creates a user, or fails with {@code NAME_TAKEN}. */
    public NetworkUser create(@NotNull(message = "part-body-wrong") @Valid UserRequest request)
            throws ServiceException {
        String name = RadiusFields.validName(request.name());
        if (users.find(name).isPresent()) {
            throw new ServiceException(ServiceException.Kind.NAME_TAKEN, "aaa-user-taken", name);
        }
        users.requireRoom(configuration.maxUsers());
        users.startAtZero(name);
        return users.save(edit(RadiusUser.empty(name), request)).view(configuration.zone());
    }

    /** Updates a user, or fails with {@code EDIT_CONFLICT} if the request's version is stale. */
    public Updated<NetworkUser> update(
            String name, @NotNull(message = "part-body-wrong") @Valid UserRequest request)
            throws ServiceException {
        StoredUser current = require(name);
        Versions.check(request.version(), current.version(), name);
        StoredUser saved = users.save(edit(current.user(), request));
        Function<StoredUser, NetworkUser> view = viewer();
        return new Updated<>(view.apply(current), view.apply(saved));
    }

    /** Deletes a user, and returns its last state. */
    public NetworkUser delete(String name) throws ServiceException {
        StoredUser current = require(name);
        users.delete(current.user());
        tokens.deleteSecret(current.user().name());
        return viewer().apply(current);
    }

    /** Writes all users, without passwords, in the format that an import reads. */
    @ReadOnly
    public void export(UserFilter filter, SheetWriter writer) throws ServiceException {
        ZoneId zone = configuration.zone();
        Set<String> wanted = new HashSet<>();
        List<String> page = List.of("");
        while (!filter.matchesAll() && !page.isEmpty()) {
            page =
                    users.search(
                                    filter,
                                    new SortOrder("name", false),
                                    page.get(page.size() - 1),
                                    EXPORT_PAGE)
                            .names();
            wanted.addAll(page);
        }
        writer.add(RadiusUserSheet.EXPORT_COLUMNS);
        users.forEach(
                user -> {
                    if (filter.matchesAll() || wanted.contains(user.name())) {
                        writer.add(RadiusUserSheet.exportRow(user, zone));
                    }
                });
    }

    private Function<StoredUser, NetworkUser> viewer() throws ServiceException {
        configuration.refreshDictionary();
        ZoneId zone = configuration.zone();
        return user -> user.view(zone);
    }

    private StoredUser require(String name) throws ServiceException {
        return users.find(name).orElseThrow(() -> notFound(name));
    }

    private RadiusUser edit(RadiusUser current, UserRequest request) throws ServiceException {
        RadiusFields fields = new RadiusFields();
        UserEditor editor = new UserEditor(fields, configuration.cipher(), configuration.zone());
        RadiusUser edited = editor.apply(current, request);
        fields.throwIfInvalid();
        return edited;
    }

    private static ServiceException notFound(String name) {
        return new ServiceException(ServiceException.Kind.NOT_FOUND, "aaa-user-unknown", name);
    }
}
