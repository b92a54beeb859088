package io.understudy.cli.config;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.CommandGroup;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import picocli.CommandLine;

/** {@code understudy config}: the current configuration and its history. */
public final class ConfigCommands {

    static final String PATH = "/api/v1/configuration";
    static final String VERSIONS = PATH + "/versions";

    private ConfigCommands() {}

    /** Returns the group of commands. */
    public static CommandLine create(Console console) {
        return new CommandLine(new CommandGroup())
                .addSubcommand(new ConfigShowCommand(console))
                .addSubcommand(new ConfigHistoryCommand(console))
                .addSubcommand(new ConfigDiffCommand(console))
                .addSubcommand(new ConfigRollbackCommand(console));
    }

    /** Returns an entry of the history, or fails. */
    static JsonNode find(JsonNode history, String version, Console console) {
        for (JsonNode entry : history) {
            if (entry.path("version").asText().equals(version)) {
                return entry;
            }
        }
        throw console.failure(ExitCode.FAILED, "config.unknown-version", version);
    }
}
