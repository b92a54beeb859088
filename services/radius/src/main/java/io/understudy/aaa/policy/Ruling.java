package io.understudy.aaa.policy;

import io.understudy.aaa.packet.Attribute;
import java.util.List;
import java.util.Optional;

/**
 * The rules' word on a user at this device and moment, before any password is looked at.
 *
 * @param refusal set if the user may not log in whatever the password
 * @param open the row that asks for no password, if there is one
 * @param passwords the first that the login's method can check counts, in any spelling of its row
 * @param told what the device is told with the login, or with its refusal
 * @param limit how many sessions the user may have at once
 * @param commands what the user may type on devices; the first that fits counts
 */
public record Ruling(
        Optional<Refusal> refusal,
        Optional<String> open,
        List<KnownPassword> passwords,
        List<Attribute> told,
        Optional<SessionLimit> limit,
        List<CommandRule> commands,
        LoginTerms terms) {

    /**
     * A refusal by a rule.
     *
     * @param why in plain words
     * @param rule the row that refuses; empty if it is that there is none
     */
    public record Refusal(String why, String rule) {}

    /** Returns the word on a user who may not log in. */
    public static Ruling refused(String why, String rule) {
        return refused(new Refusal(why, rule), List.of());
    }

    static Ruling refused(Refusal refusal, List<Attribute> messages) {
        return new Ruling(
                Optional.of(refusal),
                Optional.empty(),
                List.of(),
                messages,
                Optional.empty(),
                List.of(),
                LoginTerms.NONE);
    }
}
