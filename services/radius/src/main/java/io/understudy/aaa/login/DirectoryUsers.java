package io.understudy.aaa.login;

import io.understudy.aaa.directory.DirectoryAnswer;
import io.understudy.aaa.directory.DirectoryServers;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.policy.Policy;
import io.understudy.aaa.policy.Ruling;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Gives users of the directory the rights of their groups in the tables. Each result comes within
 * four seconds, perhaps from another thread, and is empty if the directory does not answer.
 */
public final class DirectoryUsers {

    /** The rule that is recorded when the directory has decided. */
    public static final String RULE = "directory";

    /** The reason when nothing can be known. */
    public static final String SILENT = "the directory does not answer";

    private final DirectoryServers directory;

    public DirectoryUsers(DirectoryServers directory) {
        this.directory = directory;
    }

    /** Returns the rights of a request's user; a refusal unless the password is theirs. */
    public CompletableFuture<Optional<Ruling>> logIn(
            Packet request, byte[] password, Policy policy, Instant now) {
        // Directories take a bind without a password for a guest's, and say yes.
        if (password.length == 0) {
            return refused("the user is not in the tables, and the password is empty");
        }
        // A device with another secret would get all of its users locked.
        if (PlainPassword.isGarbled(password)) {
            return refused(Logins.GARBLED);
        }
        return ask(request, Optional.of(password), policy, now);
    }

    /** Returns the rights of a request's user, whom the device has let in before. */
    public CompletableFuture<Optional<Ruling>> ruleOn(Packet request, Policy policy, Instant now) {
        return ask(request, Optional.empty(), policy, now);
    }

    private static CompletableFuture<Optional<Ruling>> refused(String why) {
        return CompletableFuture.completedFuture(Optional.of(Ruling.refused(why, "")));
    }

    private CompletableFuture<Optional<Ruling>> ask(
            Packet request, Optional<byte[]> password, Policy policy, Instant now) {
        String name = request.text(Attribute.USER_NAME);
        return directory
                .ask(Policy.person(name), name.toLowerCase(Locale.ROOT), password, now)
                .thenApply(answer -> answer.map(said -> rights(said, request, policy, now)));
    }

    private static Ruling rights(
            DirectoryAnswer answer, Packet request, Policy policy, Instant now) {
        return answer.obstacle()
                .map(obstacle -> Ruling.refused(obstacle.words(), RULE))
                .or(() -> overriddenByTables(answer, policy))
                .orElseGet(() -> policy.ruleOnMember(answer.groups(), request, now));
    }

    /** A user principal name must not be a way around the rows for the account name. */
    private static Optional<Ruling> overriddenByTables(DirectoryAnswer answer, Policy policy) {
        return answer.aliases().stream()
                .filter(alias -> !policy.isStranger(alias))
                .findFirst()
                .map(
                        alias ->
                                Ruling.refused(
                                        "the directory account is "
                                                + alias
                                                + ", which the tables have too: log in with that"
                                                + " name",
                                        RULE));
    }
}
