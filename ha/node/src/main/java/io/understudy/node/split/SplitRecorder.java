package io.understudy.node.split;

import io.understudy.cluster.casting.SettledSplit;
import io.understudy.cluster.casting.SplitListener;
import io.understudy.core.instance.InstanceName;
import java.io.IOException;
import java.time.Clock;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Records a settled split on both nodes and protects the loser's data.
 *
 * @param announce announces the addresses that this node serves: clients may have followed the
 *     loser's
 */
public record SplitRecorder(
        SplitRepository repository,
        LoserData data,
        SplitEvents events,
        Runnable announce,
        Clock wall)
        implements SplitListener {

    @Override
    public void won(SettledSplit split) throws IOException {
        announce.run();
        report("SPLIT_SETTLED", split);
    }

    /** Records that this node serves older data than its peer has. */
    void wonAfterSetBack(SettledSplit split) throws IOException {
        report("DATA_SET_BACK", split);
    }

    private void report(String code, SettledSplit split) throws IOException {
        if (repository.save(toRecord(split, Map.of()))) {
            events.write(
                    code,
                    "ALARM",
                    Map.of(
                            "id",
                            split.id(),
                            "node",
                            split.winner().value(),
                            "peer",
                            split.loser().value()));
        }
    }

    @Override
    public void lost(SettledSplit split) throws IOException {
        Map<String, Long> epochs = new HashMap<>();
        for (InstanceName instance : split.instances()) {
            epochs.put(instance.value(), data.keep(instance, split.id()));
        }
        repository.save(toRecord(split, epochs));
    }

    private SplitRecord toRecord(SettledSplit split, Map<String, Long> epochs) {
        List<InstanceName> instances =
                split.instances().stream()
                        .sorted(Comparator.comparing(InstanceName::value))
                        .toList();
        return new SplitRecord(
                split.id(),
                split.partedAt(),
                wall.instant(),
                split.winner(),
                split.loser(),
                instances,
                epochs);
    }
}
