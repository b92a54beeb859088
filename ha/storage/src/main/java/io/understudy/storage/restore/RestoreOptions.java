package io.understudy.storage.restore;

import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/**
 * How a database is restored.
 *
 * @param suffix follows the name of the data directory in that of the restore's directory
 * @param until only what was committed before this time; empty for all log that is added
 * @param postgresql the host's own programs in place of the bundled ones
 * @param cache where the bundled programs are unpacked
 * @param jars the directory whose jars hold them, if the class path does not
 */
public record RestoreOptions(
        String suffix,
        Optional<Instant> until,
        Optional<String> postgresql,
        Path cache,
        Optional<Path> jars) {
    public RestoreOptions until(Optional<Instant> time) {
        return new RestoreOptions(suffix, time, postgresql, cache, jars);
    }
}
