package io.understudy.ejb.presence;

import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.Manages;
import io.understudy.ejb.management.ReadOnly;
import io.understudy.ejb.management.ServiceRegistry;
import io.understudy.ejb.management.SortOrder;
import io.understudy.ejb.management.Versions;
import io.understudy.part.control.ServiceException;
import io.understudy.part.control.ServiceException.Kind;
import io.understudy.part.sheet.FieldReader;
import io.understudy.part.sheet.SheetWriter;
import io.understudy.presence.name.ChatNames;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.validation.constraints.NotNull;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds, changes and exports chat users. */
@Stateless
@Manages(BuiltInService.PRESENCE)
public class PresenceUserService {

    private static final int EXPORT_PAGE = 1_000;

    @Inject private PresenceUserRepository users;
    @Inject private PresenceServerRepository servers;
    @Inject private PresenceImportTarget rules;
    @Inject private ServiceRegistry registry;

    /** Returns a page of the users whose names contain a text; an empty home matches any. */
    @ReadOnly
    public PresenceUsers search(String text, String home, SortOrder order, String after, int limit)
            throws ServiceException {
        String wanted = key(text);
        List<PresenceUserEntity> found = users.search(wanted, home, order, after, limit + 1);
        boolean more = found.size() > limit;
        return new PresenceUsers(
                views(more ? found.subList(0, limit) : found),
                users.count(wanted, home),
                more ? PresenceUserRepository.cursorAfter(found.get(limit - 1), order) : "");
    }

    public PresenceUser create(
            String name, @NotNull(message = "part-body-wrong") PresenceUserRequest request)
            throws ServiceException {
        String key = key(name);
        if (users.find(key).isPresent()) {
            throw new ServiceException(Kind.NAME_TAKEN, "presence-user-there", key);
        }
        return save(new PresenceUserEntity(key), null, request);
    }

    @ReadOnly
    public PresenceUser find(String name) throws ServiceException {
        return views(List.of(existing(name))).get(0);
    }

    /** Changes a user. A new password ends the user's sessions. */
    public PresenceUser update(
            String name, @NotNull(message = "part-body-wrong") PresenceUserRequest request)
            throws ServiceException {
        PresenceUserEntity user = existing(name);
        Versions.check(request.version(), user.version(), user.name());
        return save(user, user.values(), request);
    }

    /** Removes a user, which ends the user's sessions. */
    public void remove(String name) throws ServiceException {
        users.remove(existing(name), domain());
    }

    /**
     * Writes the users that {@link #search} finds, each with the address that the user's client
     * needs.
     */
    @ReadOnly
    public void export(String text, String home, SheetWriter table) throws ServiceException {
        Map<String, String> addresses = new HashMap<>();
        servers.homes().forEach(one -> addresses.put(one.name(), one.address()));
        table.add(List.of("name", "home", "homed at", "server", "groups", "blocked"));
        String after = "";
        List<PresenceUserEntity> page;
        do {
            page = users.search(key(text), home, SortOrder.of("name"), after, EXPORT_PAGE);
            for (PresenceUserEntity user : page) {
                table.add(
                        List.of(
                                user.name(),
                                user.values().home(),
                                user.home(),
                                addresses.getOrDefault(user.home(), ""),
                                user.values().groups(),
                                user.values().disabled() ? "yes" : "no"));
                after = user.name();
            }
        } while (page.size() == EXPORT_PAGE);
    }

    private PresenceUser save(
            PresenceUserEntity user,
            PresenceUserRows.PresenceRow former,
            PresenceUserRequest request)
            throws ServiceException {
        Map<String, String> cells = new HashMap<>();
        Optional.ofNullable(request.password()).ifPresent(value -> cells.put("password", value));
        Optional.ofNullable(request.home()).ifPresent(value -> cells.put("home", value));
        Optional.ofNullable(request.groups())
                .ifPresent(value -> cells.put("groups", String.join(",", value)));
        Optional.ofNullable(request.disabled())
                .ifPresent(value -> cells.put("blocked", value ? "yes" : "no"));
        FieldReader fields = new FieldReader(0);
        PresenceUserRows.PresenceRow values =
                rules.rows(true).read(fields, user.name(), cells, former);
        if (!fields.faults().isEmpty()) {
            throw fields.refusal();
        }
        user.update(values);
        users.save(user);
        return views(List.of(user)).get(0);
    }

    private List<PresenceUser> views(List<PresenceUserEntity> page) throws ServiceException {
        Map<String, Long> waiting =
                users.waitingMessages(page.stream().map(PresenceUserEntity::name).toList());
        return page.stream()
                .map(user -> user.toView(waiting.getOrDefault(user.name(), 0L)))
                .toList();
    }

    private PresenceUserEntity existing(String name) throws ServiceException {
        String key = key(name);
        return users.find(key)
                .orElseThrow(() -> new ServiceException(Kind.NOT_FOUND, "presence-no-user", key));
    }

    private String key(String name) throws ServiceException {
        return ChatNames.key(name, domain());
    }

    private String domain() throws ServiceException {
        return registry.descriptor(BuiltInService.PRESENCE).setting("domain").orElseThrow();
    }
}
