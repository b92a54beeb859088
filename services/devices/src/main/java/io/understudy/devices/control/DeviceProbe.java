package io.understudy.devices.control;

import io.understudy.devices.control.DeviceControl.ProbeOutcome;
import io.understudy.devices.inventory.DeviceTargets;
import io.understudy.devices.push.DeviceAccess;
import io.understudy.devices.push.DeviceFinder;
import io.understudy.devices.push.FoundDevice;
import io.understudy.part.control.ControlRoutes;
import io.understudy.part.control.ServiceException;
import io.understudy.part.store.Connections;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Connects to a device on request, and stores its kind and software version. */
public final class DeviceProbe implements ControlRoutes {

    /** Shorter than the 20 seconds for which the console waits. */
    private static final Duration TIMEOUT = Duration.ofSeconds(12);

    private final Connections connections;
    private final DeviceTargets targets;
    private final DeviceFinder finder;

    public DeviceProbe(Connections connections, DeviceTargets targets, DeviceFinder finder) {
        this.connections = connections;
        this.targets = targets;
        this.finder = finder;
    }

    @Override
    public Optional<Route> route(String method, String word) {
        return method.equals("POST") && word.equals(DeviceControl.PROBE)
                ? Optional.of(request -> probe(request.number()))
                : Optional.empty();
    }

    private ProbeOutcome probe(long id) throws SQLException, ServiceException {
        List<DeviceTargets.Target> matches =
                connections.read(connection -> targets.of(connection, List.of(id)));
        if (matches.isEmpty()) {
            throw new ServiceException(ServiceException.Kind.NOT_FOUND, "aaa-device-unknown", id);
        }
        Optional<DeviceAccess> access = matches.get(0).access();
        if (access.isEmpty()) {
            return new ProbeOutcome(DeviceTargets.noKey());
        }
        FoundDevice found = identify(access.get());
        if (found.trouble().isPresent()) {
            return new ProbeOutcome(found.trouble().get().shown());
        }
        connections.change(connection -> DeviceTargets.storeIdentity(connection, id, found));
        return new ProbeOutcome(null);
    }

    private FoundDevice identify(DeviceAccess access) throws ServiceException {
        DeviceAccess withShortTimeout =
                new DeviceAccess(
                        access.name(),
                        access.address(),
                        access.port(),
                        access.kind(),
                        access.key(),
                        TIMEOUT.dividedBy(2),
                        access.charset());
        try {
            return finder.find(withShortTimeout).get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new ServiceException(
                    ServiceException.Kind.PART_SILENT,
                    "devices-slow",
                    access.name(),
                    TIMEOUT.toSeconds());
        } catch (ExecutionException e) {
            throw new IllegalStateException("probing " + access.name() + " failed", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ServiceException(ServiceException.Kind.PART_SILENT, "part-silent", "devices");
        }
    }
}
