package io.understudy.ejb.presence;

import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.Manages;
import io.understudy.ejb.management.ReadOnly;
import io.understudy.ejb.management.ServiceRegistry;
import io.understudy.part.control.ServiceDescriptor;
import io.understudy.part.control.ServiceException;
import io.understudy.part.control.ServiceException.Kind;
import io.understudy.presence.home.DomainGroups;
import io.understudy.presence.home.GroupHomes;
import io.understudy.presence.home.HomeBook;
import io.understudy.presence.home.Homing;
import io.understudy.presence.view.PresenceServer;
import io.understudy.presence.view.PresenceState;
import io.understudy.presence.view.UserHome;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Shows, drains and upgrades the presence servers, through the database that all of them poll. */
@Stateless
@Manages(BuiltInService.PRESENCE)
public class PresenceServerService {

    @Inject private PresenceServerRepository servers;
    @Inject private ServiceRegistry registry;

    @ReadOnly
    public PresenceState state() throws ServiceException {
        ServiceDescriptor descriptor = registry.descriptor(BuiltInService.PRESENCE);
        PresenceSettingEntity settings = servers.settings();
        Map<String, Homing.Share> shares = servers.usersByHome();
        List<UserHome> homes = new ArrayList<>();
        for (GroupHomes.Home home : servers.homes()) {
            long users = HomeBook.share(shares, home.name()).users();
            homes.add(new UserHome(home.name(), home.node(), home.address(), users));
        }
        return new PresenceState(
                descriptor.setting("domain").orElseThrow(),
                Integer.parseInt(descriptor.setting("port").orElseThrow()),
                Integer.parseInt(descriptor.setting("link-port").orElseThrow()),
                settings.assignment(),
                settings.allowsDualRegistration(),
                HomeBook.share(shares, Homing.NONE).users(),
                servers.waitingMessages(),
                homes,
                views(),
                DomainGroups.read(descriptor.state()).groups(),
                descriptor.setting("web-client").orElse(""));
    }

    public PresenceState allowDualRegistration(boolean allowed) throws ServiceException {
        servers.settings().allowDualRegistration(allowed);
        return state();
    }

    public PresenceState sendUsersHome() throws ServiceException {
        servers.settings().sendUsersHome();
        return state();
    }

    /** Drains a server or returns it to service. A group's last working server is never drained. */
    public PresenceState drain(String node, boolean drained) throws ServiceException {
        PresenceServerEntity server = existing(node);
        List<String> otherGroups =
                DomainGroups.read(registry.descriptor(BuiltInService.PRESENCE).state())
                        .nodesOfOtherGroups(node);
        boolean otherServes =
                views().stream()
                        .filter(one -> !otherGroups.contains(one.node()))
                        .anyMatch(one -> !one.node().equals(node) && one.works() && !one.drained());
        if (drained && !otherServes) {
            throw new ServiceException(Kind.NAME_TAKEN, "presence-last-server", node);
        }
        server.drain(drained);
        return state();
    }

    /** Requests the upgrade of a server that is drained and serves no home. */
    public PresenceState upgrade(String node) throws ServiceException {
        PresenceServerEntity server = existing(node);
        PresenceServer view = server.toView(servers.now());
        if (!view.drained() || !view.report().serves().isEmpty()) {
            throw new ServiceException(Kind.NAME_TAKEN, "presence-not-drained", node);
        }
        server.requestUpgrade();
        return state();
    }

    private List<PresenceServer> views() {
        Instant now = servers.now();
        return servers.findAll().stream().map(server -> server.toView(now)).toList();
    }

    private PresenceServerEntity existing(String node) throws ServiceException {
        return servers.find(node)
                .orElseThrow(
                        () -> new ServiceException(Kind.NOT_FOUND, "presence-no-server", node));
    }
}
