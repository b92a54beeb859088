package io.understudy.core.view;

import java.util.List;

/**
 * The outcome of pairing as planned, before or after it is done.
 *
 * @param version of the configuration in force; a preview is applied to it
 * @param applied whether it was done
 * @param document the group as its file has it then
 * @param differences one line each; those that begin with {@code !} are notices
 */
public record PairingView(
        String version, boolean applied, String document, List<String> differences) {

    /** Copies the list. */
    public PairingView {
        differences = List.copyOf(differences);
    }
}
