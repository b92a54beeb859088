package io.understudy.cluster.register;

import io.understudy.os.files.DurableFile;
import java.io.IOException;
import java.nio.file.Path;

/** Writes a register of a voter that is not running, as the first state of a restored cluster. */
public final class RestoredRegister {

    private RestoredRegister() {}

    /** Stores the value durably under an epoch in which nobody may propose. */
    public static void write(Path directory, String key, long epoch, String value)
            throws IOException {
        DurableFile.makeDirectories(directory);
        new RegisterFile(directory, key, step -> {})
                .save(RegisterState.EMPTY.resolved(epoch, value));
    }
}
