package io.understudy.host.volume;

import io.understudy.core.config.service.Probe;
import java.util.Optional;

/** How full a volume is. */
public enum SpaceLevel {
    /** Below all thresholds. */
    NORMAL,
    /** From the first threshold. */
    WARNING,
    /** From the second. */
    SERIOUS,
    /** From the third. */
    CRITICAL;

    /** Follows one volume; tells changes, downwards only when they are more than a flicker. */
    static final class Watch {
        private static final int CALM_PERCENT = 2;

        private final Probe.Volume thresholds;
        private volatile SpaceLevel told = NORMAL;

        Watch(Probe.Volume thresholds) {
            this.thresholds = thresholds;
        }

        /** Returns the new level if it has changed. */
        Optional<SpaceLevel> at(int percent) {
            SpaceLevel now = of(percent);
            if (now.compareTo(told) < 0 && of(percent + CALM_PERCENT) == told) {
                return Optional.empty();
            }
            boolean changed = now != told;
            told = now;
            return changed ? Optional.of(now) : Optional.empty();
        }

        SpaceLevel current() {
            return told;
        }

        /** Returns the usage below which every level has ended. */
        int normalBelow() {
            return Math.max(1, thresholds.warning() - CALM_PERCENT);
        }

        private SpaceLevel of(int percent) {
            if (percent >= thresholds.critical()) {
                return CRITICAL;
            }
            if (percent >= thresholds.serious()) {
                return SERIOUS;
            }
            return percent >= thresholds.warning() ? WARNING : NORMAL;
        }
    }
}
