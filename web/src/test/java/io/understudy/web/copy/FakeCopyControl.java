package io.understudy.web.copy;

import io.understudy.backup.api.CopyControl;
import io.understudy.backup.api.CopyRequest;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.view.CopiesView;
import io.understudy.core.view.CopyHistoryView;
import io.understudy.core.view.CopyRunView;
import io.understudy.core.view.CopySetView;
import io.understudy.core.view.PreflightView;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** Cold copies of instance {@code nms} only; remembers what was asked and does none of it. */
public final class FakeCopyControl implements CopyControl {

    /** The node that serves {@code nms}; alpha is asked, and the other one has the copy. */
    public volatile String active = "alpha";

    /** The copies of {@code nms}; null: one database with one copy. */
    public volatile CopiesView told;

    private static final String THREE = "2026-01-02T03:00:00Z";

    /** What was begun, in order; the first run has the id {@code run-1}. */
    public final List<CopyRequest> requests = new CopyOnWriteArrayList<>();

    /** Who stopped which run: {@code ID by}. */
    public final List<String> stops = new CopyOnWriteArrayList<>();

    @Override
    public CopiesView copies(InstanceName instance) throws RefusedException {
        requireCold(instance);
        if (told != null) {
            return told;
        }
        CopiesView.Copy copy =
                new CopiesView.Copy(
                        active.equals("alpha") ? "beta" : "alpha",
                        "set-1",
                        THREE,
                        1,
                        "set-1",
                        THREE,
                        false,
                        null,
                        true,
                        null);
        return new CopiesView(
                instance.value(),
                "alpha",
                "2026-01-02T12:00:00Z",
                active,
                "STANDBY",
                "03:00",
                "UTC",
                "2026-01-03T03:00:00Z",
                List.of(new CopiesView.OfNode("alpha", "AUTOMATIC_BACKUP", true)),
                List.of(
                        new CopiesView.Database(
                                "nms_db",
                                "POSTGRESQL",
                                true,
                                null,
                                true,
                                true,
                                true,
                                "GOOD",
                                32_400L,
                                List.of(copy))),
                List.of());
    }

    @Override
    public CopyRunView begin(CopyRequest request) throws RefusedException {
        requireCold(request.instance());
        requests.add(request);
        return run(request.instance(), "run-" + requests.size());
    }

    @Override
    public CopyRunView run(InstanceName instance, String id) throws RefusedException {
        for (int i = 0; i < requests.size(); i++) {
            if (id.equals("run-" + (i + 1))) {
                CopyRequest request = requests.get(i);
                return new CopyRunView(
                        id,
                        instance.value(),
                        "alpha",
                        request.kind().name(),
                        stops.isEmpty() ? "RUNNING" : "STOPPED",
                        request.by(),
                        THREE,
                        null,
                        List.of());
            }
        }
        throw new RefusedException(
                ErrorCode.UNKNOWN_OPERATION, Phrase.plain("There is no run '" + id + "'."));
    }

    @Override
    public CopyRunView stop(InstanceName instance, String id, String by) throws RefusedException {
        run(instance, id);
        stops.add(id + " " + by);
        return run(instance, id);
    }

    @Override
    public List<CopySetView> sets(InstanceName instance) throws RefusedException {
        requireCold(instance);
        if (told != null) {
            String here = told.node();
            return CopySamples.history().sets().stream()
                    .filter(set -> set.node().equals(here))
                    .toList();
        }
        return List.of(
                new CopySetView(
                        "set-1",
                        instance.value(),
                        "nms_db",
                        "alpha",
                        "PostgreSQL 15.4",
                        THREE,
                        "alpha",
                        7,
                        1_000_000,
                        400_000,
                        false,
                        Map.of("devices", 12L),
                        false,
                        null));
    }

    @Override
    public CopyHistoryView history(InstanceName instance) throws RefusedException {
        requireCold(instance);
        return CopySamples.history();
    }

    @Override
    public PreflightView preflight(InstanceName instance, boolean anew) throws RefusedException {
        requireCold(instance);
        return new PreflightView(instance.value(), anew ? THREE : null, anew, List.of());
    }

    private static void requireCold(InstanceName instance) throws RefusedException {
        if (!instance.value().equals("nms")) {
            throw new RefusedException(
                    ErrorCode.WRONG_STATE,
                    Phrase.plain(
                            "Instance "
                                    + instance
                                    + " has no databases that are copied by schedule."));
        }
    }
}
