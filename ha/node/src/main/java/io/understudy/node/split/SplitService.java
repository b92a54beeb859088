package io.understudy.node.split;

import io.understudy.core.view.SplitReport;
import io.understudy.core.view.SplitsView;
import io.understudy.core.view.SplitsView.SplitCopyState;
import io.understudy.core.view.SplitsView.SplitSummary;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.node.face.Splits;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Answers operators' requests about splits, and passes the work to the node that has the data.
 *
 * @param peers the other nodes that may have a record
 */
public record SplitService(SplitNode local, Supplier<List<SplitNode>> peers, SplitEvents events)
        implements Splits {

    /** The answers of all nodes, by node name. */
    private record Survey(Map<String, SplitNode> nodes, Map<String, SplitNode.Listing> listings) {

        List<String> unanswered() {
            return nodes.keySet().stream().filter(name -> !listings.containsKey(name)).toList();
        }

        /** Prefers the loser's record, which has the copies. */
        Map<String, SplitSummary> splits() {
            Map<String, SplitSummary> all = new LinkedHashMap<>();
            listings.forEach(
                    (node, listing) -> {
                        for (SplitSummary split : listing.splits()) {
                            all.merge(
                                    split.id(),
                                    split,
                                    (known, own) -> own.loser().equals(node) ? own : known);
                        }
                    });
            return all;
        }
    }

    @Override
    public SplitsView list() throws RefusedException {
        Survey survey = survey();
        return new SplitsView(List.copyOf(survey.splits().values()), survey.unanswered());
    }

    @Override
    public SplitReport compare(String id) throws RefusedException {
        SplitNode loser = loser(id);
        try {
            return loser.compare(id);
        } catch (IOException e) {
            throw failed(loser, e);
        }
    }

    @Override
    public Export export(String id) throws RefusedException {
        SplitNode loser = loser(id);
        return out -> loser.export(id, out);
    }

    @Override
    public SplitSummary drop(String id, String by) throws RefusedException {
        Survey survey = survey();
        if (!survey.unanswered().isEmpty()) {
            throw silent(survey.unanswered().get(0));
        }
        SplitSummary split = requireReady(survey, id);
        // The loser goes first, so that the alarm outlasts the data.
        for (String name : List.of(split.loser(), split.winner())) {
            SplitNode node = survey.nodes().get(name);
            try {
                if (node != null) {
                    node.drop(id);
                }
            } catch (IOException e) {
                throw failed(node, e);
            }
        }
        events.write("SPLIT_DROPPED", "INFO", Map.of("id", id, "node", split.loser(), "by", by));
        return split;
    }

    private SplitNode loser(String id) throws RefusedException {
        Survey survey = survey();
        String loser = requireReady(survey, id).loser();
        if (survey.unanswered().contains(loser)) {
            throw silent(loser);
        }
        SplitNode.Listing listing = survey.listings().get(loser);
        if (listing == null
                || listing.splits().stream().noneMatch(split -> split.id().equals(id))) {
            throw new RefusedException(
                    ErrorCode.WRONG_STATE,
                    Phrase.of("split-no-data", loser, id),
                    Phrase.of("split-end-alarm", id));
        }
        return survey.nodes().get(loser);
    }

    private static SplitSummary requireReady(Survey survey, String id) throws RefusedException {
        SplitSummary split = survey.splits().get(id);
        if (split == null) {
            throw new RefusedException(
                    ErrorCode.NOT_FOUND, Phrase.of("split-unknown", id), Phrase.of("split-list"));
        }
        if (split.copies().stream().anyMatch(copy -> copy.state() == SplitCopyState.PENDING)) {
            throw new RefusedException(
                    ErrorCode.WRONG_STATE,
                    Phrase.of("split-pending", split.loser()),
                    Phrase.of("split-await-replica"));
        }
        SplitNode.Listing listing = survey.listings().get(split.loser());
        if (listing != null && listing.busy()) {
            throw new RefusedException(
                    ErrorCode.OPERATION_UNDER_WAY,
                    Phrase.of("split-busy", split.loser()),
                    Phrase.of("split-retry"));
        }
        return split;
    }

    private Survey survey() throws RefusedException {
        Survey survey = new Survey(new TreeMap<>(), new TreeMap<>());
        for (SplitNode node : Stream.concat(Stream.of(local), peers.get().stream()).toList()) {
            survey.nodes().put(node.name(), node);
            try {
                survey.listings().put(node.name(), node.list());
            } catch (IOException e) {
                if (node.equals(local)) {
                    throw failed(node, e);
                }
            }
        }
        return survey;
    }

    private static RefusedException silent(String node) {
        return new RefusedException(
                ErrorCode.PEER_NOT_READY,
                Phrase.of("split-silent", node),
                Phrase.of("split-start-node", node));
    }

    private static RefusedException failed(SplitNode node, IOException cause) {
        return new RefusedException(
                ErrorCode.REFUSED,
                Phrase.of("split-failed", node.name(), cause),
                Phrase.of("split-fix"));
    }
}
