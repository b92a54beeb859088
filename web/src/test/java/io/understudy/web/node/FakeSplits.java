package io.understudy.web.node;

import io.understudy.core.view.SplitReport;
import io.understudy.core.view.SplitReport.SplitDatabase;
import io.understudy.core.view.SplitReport.SplitOutcome;
import io.understudy.core.view.SplitReport.SplitTable;
import io.understudy.core.view.SplitsView;
import io.understudy.core.view.SplitsView.SplitCopy;
import io.understudy.core.view.SplitsView.SplitCopyState;
import io.understudy.core.view.SplitsView.SplitSummary;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.node.face.Splits;
import io.understudy.text.Phrase;
import java.util.List;

/** One split, until it is dropped. */
public final class FakeSplits implements Splits {

    private static final SplitSummary SPLIT =
            new SplitSummary(
                    "7",
                    "2026-01-01T03:00:00Z",
                    "2026-01-01T03:12:00Z",
                    "beta",
                    "alpha",
                    List.of(
                            new SplitCopy(
                                    "nms",
                                    "nms",
                                    SplitCopyState.SET_ASIDE,
                                    48_000_000L,
                                    "/var/lib/understudy/databases/nms/nms/data.aside-20260101T031204.000Z")));

    private volatile boolean dropped;

    @Override
    public SplitsView list() {
        return new SplitsView(dropped ? List.of() : List.of(SPLIT), List.of());
    }

    @Override
    public SplitReport compare(String id) throws RefusedException {
        require(id);
        SplitTable table =
                new SplitTable(
                        "public.users",
                        1,
                        0,
                        12,
                        List.of("split_difference,id,name", "only-loser,\"4\",\"<b>李伟</b>\""));
        return new SplitReport(
                id,
                List.of(
                        new SplitDatabase(
                                "nms", "nms", SplitOutcome.COMPARED, null, List.of(table))));
    }

    @Override
    public Export export(String id) throws RefusedException {
        require(id);
        return out -> out.write(new byte[] {'P', 'K'});
    }

    @Override
    public SplitSummary drop(String id, String by) throws RefusedException {
        require(id);
        dropped = true;
        return SPLIT;
    }

    private void require(String id) throws RefusedException {
        if (dropped || !SPLIT.id().equals(id)) {
            throw new RefusedException(ErrorCode.NOT_FOUND, Phrase.of("split-unknown", id));
        }
    }
}
