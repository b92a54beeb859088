package io.understudy.web.notice;

import io.understudy.alerts.api.Alerts;
import io.understudy.ejb.ConsoleNotices;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.Optional;

/** Where the faces get notices from; says so where the application runs without a node. */
@ApplicationScoped
public class NoticeSource {

    @Inject private Instance<ConsoleNotices> found;

    /**
     * Returns the notices.
     *
     * @throws RefusedException with {@link ErrorCode#NOT_CONFIGURED} if there is no node
     */
    public Alerts notices() throws RefusedException {
        return ifPresent()
                .orElseThrow(
                        () ->
                                new RefusedException(
                                        ErrorCode.NOT_CONFIGURED,
                                        Phrase.of("application-runs-without-node")));
    }

    /** Returns the notices, if there are any. */
    public Optional<Alerts> ifPresent() {
        return found.isResolvable() ? found.get().notices() : Optional.empty();
    }
}
