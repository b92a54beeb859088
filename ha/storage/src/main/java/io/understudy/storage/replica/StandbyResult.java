package io.understudy.storage.replica;

import io.understudy.text.Phrase;
import java.util.Optional;

/**
 * How a copy came to follow.
 *
 * @param seeded whether it was made anew from the primary
 * @param reason why, if it was; one sentence
 * @param aside the directory to which the old copy was set aside because it may hold what the
 *     primary lacks
 */
public record StandbyResult(boolean seeded, Optional<Phrase> reason, Optional<String> aside) {}
