package io.understudy.backup.pack;

import io.understudy.backup.repository.ArchiveName;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Chooses the packs that a backup may refer to. It stores the chunks of all others again, so no
 * pack is ever rewritten, and freeing space needs none.
 */
final class ReusePolicy {
    /** A backup sends up to this part of its size to replace packs that are mostly unused. */
    private static final int COMPACTION_DIVISOR = 50;

    private ReusePolicy() {}

    /** Returns the packs of the previous archive and of interrupted backups since, newest first. */
    static List<Pack> reusable(Inventory inventory, Instant now, Optional<Duration> expiry) {
        Optional<ArchiveName> previous = inventory.previous();
        Instant since = previous.map(ArchiveName::created).orElse(Instant.MIN);
        Set<Pack> dense =
                previous.flatMap(inventory::list).map(ReusePolicy::withoutSparse).orElse(Set.of());
        return inventory.intactPacks().stream()
                .filter(pack -> dense.contains(pack) || pack.created().isAfter(since))
                .filter(inventory::hasIndex)
                .filter(pack -> expiry.isEmpty() || isYoung(pack, now, expiry.get()))
                .sorted(Comparator.comparing(Pack::created).reversed().thenComparing(Pack::id))
                .toList();
    }

    private static Set<Pack> withoutSparse(PackList list) {
        Set<Pack> kept = new HashSet<>(list.packs());
        ToDoubleFunction<Integer> usedPart =
                i -> (double) list.usedBytes()[i] / list.packs().get(i).bytes();
        long budget = list.size().totalBytes() / COMPACTION_DIVISOR;
        for (int i :
                IntStream.range(0, list.packs().size())
                        .boxed()
                        .sorted(Comparator.comparingDouble(usedPart))
                        .toList()) {
            if (budget >= 0 && usedPart.applyAsDouble(i) < 0.5) {
                kept.remove(list.packs().get(i));
                budget -= list.usedBytes()[i];
            }
        }
        return kept;
    }

    /**
     * The limit lies between a quarter and half of the expiry, which spreads the renewal over many
     * nights.
     */
    private static boolean isYoung(Pack pack, Instant now, Duration expiry) {
        long quarter = expiry.toSeconds() / 4;
        return Duration.between(pack.created(), now).abs().toSeconds()
                < quarter + Math.floorMod(pack.id().hashCode(), quarter);
    }
}
