package io.understudy.devices.rest;

import io.understudy.devices.inventory.DeviceGroups;
import io.understudy.devices.inventory.InventoryStore;
import io.understudy.devices.job.DeviceJobs;
import io.understudy.devices.job.DriftReport;
import io.understudy.devices.push.DeviceFinder;
import io.understudy.devices.view.DeviceGroup;
import io.understudy.devices.view.DeviceJobOrder;
import io.understudy.devices.view.InventoryDevice;
import io.understudy.devices.view.InventoryEntry;
import io.understudy.devices.view.KnownKind;
import io.understudy.part.control.ControlRoutes;
import io.understudy.part.sheet.SheetImport;
import io.understudy.part.sheet.SheetWriter;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The questions of the console, by method and first word of the path. */
public final class DeviceRoutes implements ControlRoutes {

    private static final int MOST_EXPORTED = 100_000;

    private final InventoryStore inventory;
    private final DeviceFinder finder;
    private final Map<String, Route> routes = new LinkedHashMap<>();

    public DeviceRoutes(
            InventoryStore inventory,
            DeviceGroups groups,
            SheetImport imports,
            DeviceQuestion questions,
            DeviceFinder finder,
            DeviceJobs jobs,
            DriftReport drift) {
        this.inventory = inventory;
        this.finder = finder;
        addInventory(imports, questions);
        routes.put("GET groups", q -> groups.list());
        routes.put("PUT groups", q -> groups.change(q.name(), q.as(DeviceGroup.class)));
        routes.put("DELETE groups", q -> groups.remove(q.name()));
        routes.put("GET jobs", q -> q.name().isEmpty() ? jobs.list() : jobs.find(q.number()));
        routes.put("POST jobs", q -> jobs.order(q.as(DeviceJobOrder.class), q.text("who")));
        routes.put("DELETE jobs", q -> jobs.stop(q.number()));
        routes.put("GET drift", q -> drift.now());
    }

    private void addInventory(SheetImport imports, DeviceQuestion questions) {
        routes.put(
                "GET devices",
                q ->
                        q.name().isEmpty()
                                ? inventory.list(
                                        q.text("text"),
                                        q.text("group"),
                                        q.text("state"),
                                        q.text("after"),
                                        q.limit())
                                : inventory.find(q.number()));
        routes.put("GET devices.csv", q -> table());
        routes.put("POST devices", q -> inventory.save(0, q.as(InventoryEntry.class)));
        routes.put("PUT devices", q -> inventory.save(q.number(), q.as(InventoryEntry.class)));
        routes.put("DELETE devices", q -> inventory.remove(q.number()));
        routes.put("POST question", q -> questions.ask(q.number()));
        routes.put(
                "GET kinds",
                q ->
                        finder.kinds().stream()
                                .map(
                                        one ->
                                                new KnownKind(
                                                        one.name(),
                                                        one.title(),
                                                        one.way(),
                                                        one.returnsByItself()))
                                .toList());
        routes.put("GET imports", q -> imports.past());
        routes.put("POST imports", q -> imports.bring(SheetImport.Request.of(q)));
        routes.put("DELETE imports", q -> imports.undo(q.number()));
    }

    @Override
    public Optional<Route> route(String method, String word) {
        return Optional.ofNullable(routes.get(method + " " + word));
    }

    private String table() throws SQLException {
        SheetWriter table = new SheetWriter();
        table.add(List.of("address", "name", "kind", "version", "group", "state", "note", "port"));
        for (InventoryDevice one : inventory.list("", "", "", "", MOST_EXPORTED).devices()) {
            table.add(
                    Arrays.asList(
                            one.address(),
                            one.name(),
                            one.kind(),
                            one.version(),
                            one.group(),
                            one.state(),
                            one.note(),
                            one.port()));
        }
        return table.toString();
    }
}
