package io.understudy.cli;

import java.util.ResourceBundle;
import picocli.CommandLine.Model.Messages;

/**
 * The help texts of one command. Picocli's own class would copy all keys of the bundle for each
 * command.
 */
final class HelpTexts extends Messages {
    private final Messages shared;
    private final String prefix;

    /**
     * @param path the path of the command, with which its own keys begin
     */
    HelpTexts(Messages shared, String path) {
        super(shared.commandSpec(), (ResourceBundle) null);
        this.shared = shared;
        this.prefix = path.replace(' ', '.') + ".";
    }

    @Override
    public String getString(String key, String fallback) {
        return shared.getString(prefix + key, shared.getString(key, fallback));
    }

    @Override
    public String[] getStringArray(String key, String[] fallback) {
        return shared.getStringArray(prefix + key, shared.getStringArray(key, fallback));
    }
}
