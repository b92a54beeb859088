package io.understudy.web.copy;

import io.understudy.backup.api.BackupProvider;
import io.understudy.backup.api.CopyControl;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.Optional;

/** Where the faces get the cold copies from; says so where the application has none. */
@ApplicationScoped
public class CopySource {

    @Inject private Instance<BackupProvider> found;

    private volatile CopyControl copies;

    /**
     * Returns the cold copies.
     *
     * @throws RefusedException with {@link ErrorCode#NOT_CONFIGURED} if there are none
     */
    public CopyControl copies() throws RefusedException {
        return ifPresent()
                .orElseThrow(
                        () ->
                                new RefusedException(
                                        ErrorCode.NOT_CONFIGURED,
                                        Phrase.of("application-runs-without-cold")));
    }

    /** Returns the cold copies, if there are any. */
    public Optional<CopyControl> ifPresent() {
        if (copies == null && found.isResolvable()) {
            // Kept, because each get() of a session bean would make another proxy.
            copies = found.get().coldBackups().orElse(null);
        }
        return Optional.ofNullable(copies);
    }
}
