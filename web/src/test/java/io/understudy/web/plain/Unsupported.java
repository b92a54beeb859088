package io.understudy.web.plain;

import io.understudy.ejb.RecoveryManager;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A use of something that only the app server has. The product may catch this, so it is also noted
 * beside the node file, where the test's cluster looks for it.
 */
final class Unsupported extends IllegalStateException {

    private static final long serialVersionUID = 1L;

    Unsupported(String feature) {
        super("the plain node has no " + feature);
        try {
            Files.writeString(
                    Path.of(System.getProperty(RecoveryManager.FILE))
                            .resolveSibling("unsupported.log"),
                    getMessage() + "\n",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            addSuppressed(e);
        }
    }
}
