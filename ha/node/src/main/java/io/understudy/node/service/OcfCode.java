package io.understudy.node.service;

import io.understudy.os.process.CommandResult;
import io.understudy.text.Phrase;
import java.time.Duration;

/** The exit codes of the Open Cluster Framework's resource agents (API 1.1, section 4). */
enum OcfCode {
    SUCCESS(0, "ocf-success"),
    GENERIC(1, "ocf-error"),
    ARGUMENTS(2, "ocf-arguments"),
    UNIMPLEMENTED(3, "ocf-unimplemented"),
    PERMISSION(4, "ocf-permission"),
    NOT_INSTALLED(5, "ocf-not-installed"),
    NOT_CONFIGURED(6, "ocf-not-configured"),
    NOT_RUNNING(7, "ocf-not-running"),
    RUNNING_PROMOTED(8, "ocf-promoted"),
    FAILED_PROMOTED(9, "ocf-failed-promoted");

    private final int status;
    private final String words;

    OcfCode(int status, String words) {
        this.status = status;
        this.words = words;
    }

    /** Says what an exit status means. */
    private static Phrase say(int status) {
        for (OcfCode code : values()) {
            if (code.status == status) {
                return Phrase.of(code.words, status);
            }
        }
        return Phrase.of("ocf-other", status);
    }

    /** Returns whether the agent says that it can never work so: nothing of it runs. */
    static boolean refuses(CommandResult result) {
        return !result.timedOut()
                && result.status() >= ARGUMENTS.status
                && result.status() <= NOT_CONFIGURED.status;
    }

    /** Returns what an agent said to an action, with its own last words. */
    static Phrase said(OcfAgent agent, String action, CommandResult result, Duration limit) {
        Phrase how =
                result.timedOut()
                        ? Phrase.of("action-late", action, agent.name(), limit.toMillis())
                        : Phrase.of("action-answered", action, agent.name(), say(result.status()));
        String line = result.lastLine();
        return line.isEmpty() ? how : Phrase.of("and-said", how, line);
    }

    /** Returns whether this is the agent's answer; one that was cut short has given none. */
    boolean is(CommandResult result) {
        return !result.timedOut() && result.status() == status;
    }
}
