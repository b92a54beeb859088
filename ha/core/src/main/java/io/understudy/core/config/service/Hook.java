package io.understudy.core.config.service;

import java.time.Duration;
import java.util.List;

/**
 * An operator's command that runs when an instance starts or stops.
 *
 * @param moment when it runs
 * @param run program and arguments, without a shell
 * @param limit the timeout, after which it is killed with its children and counts as failed
 * @param required whether a failure prevents the instance from starting here
 */
public record Hook(Moment moment, List<String> run, Duration limit, boolean required) {

    public Hook {
        run = List.copyOf(run);
    }

    /** When a hook is run. */
    public enum Moment {
        /** With the lease held, before addresses and services start; blocking. */
        BEFORE_START,
        /** Once the services are healthy; non-blocking. */
        AFTER_START,
        /** Instead of both start hooks, once frozen services are healthy again; non-blocking. */
        AFTER_RESUME,
        /** Before a clean stop of services and addresses; blocking. */
        BEFORE_STOP,
        /** After any stop; non-blocking. */
        AFTER_STOP
    }
}
