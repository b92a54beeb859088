package io.understudy.cli.keepalived;

import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;

/** A keepalived configuration cannot be read. It never quotes a line, which may hold a password. */
final class ConfigException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final transient Object[] arguments;

    /**
     * @param code selects the text {@code keepalived.error.CODE}
     * @param arguments of the text, starting with the file or line
     */
    ConfigException(String code, Object... arguments) {
        super(code);
        this.arguments = arguments.clone();
    }

    Failure toFailure(Console console) {
        return console.failure(ExitCode.FAILED, "keepalived.error." + getMessage(), arguments);
    }
}
