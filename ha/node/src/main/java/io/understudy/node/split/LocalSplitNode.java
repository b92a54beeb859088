package io.understudy.node.split;

import io.understudy.core.view.SplitReport;
import io.understudy.core.view.SplitsView.SplitSummary;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * This node's records and data of splits. An ID is only looked up: it never becomes part of a path.
 */
public record LocalSplitNode(String name, SplitRepository repository, LoserData data)
        implements SplitNode {

    @Override
    public Listing list() throws IOException {
        List<SplitSummary> splits = new ArrayList<>();
        for (SplitRecord split : repository.open()) {
            splits.add(
                    new SplitSummary(
                            split.id(),
                            time(split.partedAt()),
                            time(split.settledAt()),
                            split.winner().value(),
                            split.loser().value(),
                            isLoser(split) ? data.list(split) : List.of()));
        }
        return new Listing(splits, data.isBusy());
    }

    @Override
    public SplitReport compare(String id) throws IOException {
        return data.compare(require(id));
    }

    @Override
    public void export(String id, OutputStream out) throws IOException {
        data.export(require(id), out);
    }

    @Override
    public void drop(String id) throws IOException {
        Optional<SplitRecord> lost = repository.find(id).filter(this::isLoser);
        if (lost.isPresent()) {
            data.drop(lost.get());
        }
        repository.remove(id);
    }

    private boolean isLoser(SplitRecord split) {
        return split.loser().value().equals(name);
    }

    private SplitRecord require(String id) throws IOException {
        return repository
                .find(id)
                .orElseThrow(() -> new PhrasedIOException("host.no-split-data", id));
    }

    private static String time(Instant instant) {
        return instant.truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
