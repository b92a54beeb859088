package io.understudy.cluster.casting;

import io.understudy.core.casting.CastingRecord;
import io.understudy.core.casting.CastingStatus;
import io.understudy.core.config.node.ArbiterSettings;
import io.understudy.text.Phrase;
import java.time.Instant;
import java.util.Optional;

/**
 * The casting vote on this node, for display.
 *
 * @param since when the record was written
 * @param lastTogether when the other node last reported the same record; after a crash, the start
 *     of the term
 * @param peer the other node's status, while it answers
 * @param problem why the arbiter is unusable, or why the last transition failed
 * @param mayAsk whether this node could take the vote without an operator
 */
public record CastingState(
        CastingRecord record,
        Instant since,
        Optional<Instant> lastTogether,
        ArbiterSettings settings,
        Optional<CastingStatus> peer,
        Optional<Phrase> problem,
        boolean mayAsk) {}
