package io.understudy.devices.rest;

import io.understudy.devices.inventory.DeviceTargets;
import io.understudy.devices.inventory.DeviceTargets.Target;
import io.understudy.devices.inventory.InventoryStore;
import io.understudy.devices.push.DeviceAccess;
import io.understudy.devices.push.DeviceFinder;
import io.understudy.devices.push.FoundDevice;
import io.understudy.devices.view.DeviceAnswer;
import io.understudy.part.control.ServiceException;
import io.understudy.part.store.Connections;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Asks a device what it is while somebody waits for the answer. */
public final class DeviceQuestion {

    /** A person waits, and the console does so for twenty seconds. */
    private static final Duration PATIENCE = Duration.ofSeconds(12);

    private final Connections connections;
    private final DeviceTargets targets;
    private final InventoryStore inventory;
    private final DeviceFinder finder;

    public DeviceQuestion(
            Connections connections,
            DeviceTargets targets,
            InventoryStore inventory,
            DeviceFinder finder) {
        this.connections = connections;
        this.targets = targets;
        this.inventory = inventory;
        this.finder = finder;
    }

    DeviceAnswer ask(long id) throws SQLException, ServiceException {
        Target target =
                connections.read(c -> targets.of(c, List.of(id))).stream()
                        .findFirst()
                        .orElseThrow(
                                () ->
                                        new ServiceException(
                                                ServiceException.Kind.NOT_FOUND,
                                                "aaa-device-unknown",
                                                id));
        if (target.access().isEmpty()) {
            return new DeviceAnswer(inventory.find(id), DeviceTargets.noKey());
        }
        DeviceAccess access = target.access().get();
        FoundDevice found = found(access);
        if (found.trouble().isPresent()) {
            return new DeviceAnswer(inventory.find(id), found.trouble().get().shown());
        }
        connections.change(connection -> InventoryStore.learn(connection, id, found));
        return new DeviceAnswer(inventory.find(id), null);
    }

    private FoundDevice found(DeviceAccess access) throws ServiceException {
        try {
            return finder.find(
                            new DeviceAccess(
                                    access.name(),
                                    access.address(),
                                    access.port(),
                                    access.kind(),
                                    access.key(),
                                    PATIENCE.dividedBy(2)))
                    .get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new ServiceException(
                    ServiceException.Kind.PART_SILENT,
                    "devices-slow",
                    access.name(),
                    PATIENCE.toSeconds());
        } catch (ExecutionException e) {
            throw new IllegalStateException("a device could not be asked", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ServiceException(ServiceException.Kind.PART_SILENT, "part-silent", "devices");
        }
    }
}
