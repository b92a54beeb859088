package io.understudy.ejb.services;

import io.understudy.ejb.management.ServiceRegistry;
import io.understudy.ejb.services.GroupLayout.Deployment;
import io.understudy.ejb.services.ServiceRepository.Snapshot;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.part.control.ServiceException;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Optional;

/** Provides the key with which a new service encrypts its data. */
record DataKeys(ServiceRegistry registry, SecureRandom random) {

    private static final int KEY_BYTES = 32;

    /** Returns the key of the service's partner, with which it shares secrets, or a new one. */
    String keyFor(ServiceType type, GroupLayout layout, Snapshot stored) throws RefusedException {
        Optional<String> shared = Optional.empty();
        if (type.partner().isPresent()) {
            ServiceType partner = type.partner().get();
            Optional<Deployment> deployment = layout.find(partner);
            shared =
                    deployment.isPresent() && !deployment.get().managed()
                            ? keyInUse(type, partner)
                            : Optional.ofNullable(
                                    stored.of(partner).settings().get(partner.keySetting()));
        }
        return shared.orElseGet(this::newKey);
    }

    /** Reads the key of a service that runs from a properties file; empty if it has none. */
    private Optional<String> keyInUse(ServiceType type, ServiceType partner)
            throws RefusedException {
        try {
            Optional<String> file = registry.descriptor(partner.daemon()).setting("key-file");
            return file.isEmpty()
                    ? Optional.empty()
                    : Optional.of(Files.readString(Path.of(file.get())).strip() + "\n");
        } catch (ServiceException | IOException e) {
            throw new RefusedException(
                    ErrorCode.WRONG_STATE,
                    Phrase.of("services.partner-key", type.id(), partner.id()),
                    Phrase.of("services.give-key", type.id()));
        }
    }

    private String newKey() {
        byte[] key = new byte[KEY_BYTES];
        random.nextBytes(key);
        return Base64.getEncoder().encodeToString(key) + "\n";
    }
}
