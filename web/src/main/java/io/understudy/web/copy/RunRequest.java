package io.understudy.web.copy;

import io.understudy.backup.api.CopyRequest;
import io.understudy.core.instance.InstanceName;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import io.understudy.web.problem.Malformed;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * What to do with the copies; all but {@code kind} may be left out.
 *
 * @param kind a {@link CopyRequest.Kind}
 * @param databases which ones; null or empty: all of the instance
 * @param set which set to use; null: the newest good one
 * @param replaceOwn true: also a database that holds changes of its own node; null: false
 */
public record RunRequest(String kind, List<String> databases, String set, Boolean replaceOwn) {

    /** More databases than an instance can have are a mistake. */
    private static final int MOST_DATABASES = 256;

    private static final int MOST_CHARACTERS = 200;

    static CopyRequest of(RunRequest body, InstanceName instance, String by)
            throws RefusedException {
        if (body == null || body.kind() == null) {
            throw Malformed.lacks("kind");
        }
        List<String> databases = body.databases() == null ? List.of() : body.databases();
        if (databases.size() > MOST_DATABASES
                || databases.stream().anyMatch(name -> !isSensible(name))) {
            throw Malformed.because(Phrase.of("no-list-of-names", "databases", MOST_DATABASES));
        }
        if (body.set() != null && !isSensible(body.set())) {
            throw Malformed.because(Phrase.of("no-name-of-set", "set"));
        }
        return new CopyRequest(
                kind(body.kind()),
                instance,
                databases,
                Optional.ofNullable(body.set()),
                Boolean.TRUE.equals(body.replaceOwn()),
                by);
    }

    private static boolean isSensible(String name) {
        return name != null && !name.isBlank() && name.length() <= MOST_CHARACTERS;
    }

    private static CopyRequest.Kind kind(String name) throws RefusedException {
        for (CopyRequest.Kind kind : CopyRequest.Kind.values()) {
            if (kind.name().equals(name)) {
                return kind;
            }
        }
        throw Malformed.value("kind", name, Phrase.of("write-one-of", kinds()));
    }

    private static String kinds() {
        return Arrays.toString(CopyRequest.Kind.values());
    }
}
