package io.understudy.web.services;

import io.understudy.ejb.ConsoleServices;
import io.understudy.ejb.services.ServiceManagement;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.Optional;

/** Provides service management to the resources. */
@ApplicationScoped
public class ServiceSource {

    @Inject private Instance<ConsoleServices> found;

    /**
     * Returns service management.
     *
     * @throws RefusedException with {@link ErrorCode#NOT_CONFIGURED} if there is no node
     */
    public ServiceManagement services() throws RefusedException {
        return ifPresent()
                .orElseThrow(
                        () ->
                                new RefusedException(
                                        ErrorCode.NOT_CONFIGURED,
                                        Phrase.of("application-runs-without-node")));
    }

    /** Returns service management, if there is a node. */
    protected Optional<ServiceManagement> ifPresent() {
        return found.isResolvable() ? found.get().services() : Optional.empty();
    }
}
