package io.understudy.core.explain;

import io.understudy.core.service.ServiceEnd;
import io.understudy.text.Phrase;
import java.util.Optional;
import java.util.stream.Stream;

/** The next step for those failures of a service whose cause is known. */
public final class ServiceAdvice {

    private static final int SIGKILL = 9;

    private ServiceAdvice() {}

    /** Returns the key of the next step; empty if the situation's general advice applies. */
    static Optional<String> next(Observed o, WhatFailed failure) {
        Phrase problem = failure.text();
        if (wrongKeyFile(problem).isPresent()) {
            boolean original =
                    o.instance().services().stream()
                            .filter(s -> failure.service().equals(Optional.of(s.name())))
                            .anyMatch(s -> "RUNNING".equals(s.condition()));
            return Optional.of(original ? "next.copy-key" : "next.restore-key");
        }
        if (keysDiffer(problem)) {
            return Optional.of("next.align-keys");
        }
        if (lacksPort(problem)) {
            return Optional.of("next.free-port");
        }
        return isHung(problem) && !o.maintained() ? Optional.of("next.hung") : Optional.empty();
    }

    /** Returns whether a failure has a cause outside the group file, which no rollback removes. */
    public static boolean hasOwnCause(Phrase problem) {
        return isHung(problem)
                || lacksPort(problem)
                || isStarting(problem)
                || wrongKeyFile(problem).isPresent()
                || keysDiffer(problem)
                || ServiceEnd.in(problem).flatMap(ServiceEnd::signal).equals(Optional.of(SIGKILL));
    }

    /** Returns the path of a key that decrypts nothing. */
    static Optional<Object> wrongKeyFile(Phrase problem) {
        return problem.find("heard.health-bad-key").map(found -> found.values().get(0));
    }

    static boolean keysDiffer(Phrase problem) {
        return has(problem, "heard.health-other-key");
    }

    static boolean isStarting(Phrase problem) {
        return has(problem, "heard.health-starting", "heard.health-no-data");
    }

    private static boolean isHung(Phrase problem) {
        return has(problem, "heard.health-hung", "heard.health-no-answer");
    }

    private static boolean lacksPort(Phrase problem) {
        return has(problem, "heard.health-port-in-use", "heard.health-port-unavailable");
    }

    private static boolean has(Phrase problem, String... keys) {
        return Stream.of(keys).anyMatch(key -> problem.find(key).isPresent());
    }
}
