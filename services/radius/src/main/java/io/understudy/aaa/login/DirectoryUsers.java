package io.understudy.aaa.login;

import io.understudy.aaa.directory.Credential;
import io.understudy.aaa.directory.DirectoryAnswer;
import io.understudy.aaa.directory.DirectoryServers;
import io.understudy.aaa.login.LoginVerdict.Outcome;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.policy.Policy;
import io.understudy.aaa.policy.Ruling;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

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
        return ask(request, new Credential.Password(password), policy, now);
    }

    /** Returns the rights of a request's user, whom the device has let in before. */
    public CompletableFuture<Optional<Ruling>> ruleOn(Packet request, Policy policy, Instant now) {
        return ask(request, new Credential.None(), policy, now);
    }

    /** Returns the directory's entry for the user of a running session. */
    public CompletableFuture<Optional<DirectoryAnswer>> account(Packet request, Instant now) {
        return find(request, new Credential.None(), now);
    }

    boolean checksMsChap() {
        return directory.checksMsChap();
    }

    CompletableFuture<LoginVerdict> logInByMsChap(
            Packet request, MsChap2 msChap, Policy policy, Instant now) {
        return find(request, msChap.credential(), now)
                .thenApply(
                        answer -> {
                            Optional<Ruling> ruling =
                                    answer.map(found -> rights(found, request, policy, now));
                            LoginVerdict verdict = Logins.byDirectory(ruling);
                            return verdict.outcome() == Outcome.ACCEPTED
                                    ? Logins.accepted(
                                            verdict.why(),
                                            RULE,
                                            ruling.orElseThrow(),
                                            msChap.success(answer.orElseThrow().sessionKey()))
                                    : verdict.withAnswer(
                                            Stream.concat(
                                                            verdict.answer().stream(),
                                                            msChap.rejection().stream())
                                                    .toList());
                        });
    }

    CompletableFuture<LoginVerdict> logInByCertificate(Packet request, Policy policy, Instant now) {
        return ask(request, new Credential.Certificate(), policy, now)
                .thenApply(
                        ruling ->
                                ruling.filter(rights -> rights.refusal().isEmpty())
                                        .map(
                                                rights ->
                                                        Logins.accepted(
                                                                "the certificate is right",
                                                                RULE,
                                                                rights,
                                                                List.of()))
                                        .orElseGet(() -> Logins.byDirectory(ruling)));
    }

    private CompletableFuture<Optional<DirectoryAnswer>> find(
            Packet request, Credential credential, Instant now) {
        String name = request.text(Attribute.USER_NAME);
        return directory.ask(Policy.person(name), name.toLowerCase(Locale.ROOT), credential, now);
    }

    private static CompletableFuture<Optional<Ruling>> refused(String why) {
        return CompletableFuture.completedFuture(Optional.of(Ruling.refused(why, "")));
    }

    private CompletableFuture<Optional<Ruling>> ask(
            Packet request, Credential credential, Policy policy, Instant now) {
        return find(request, credential, now)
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
