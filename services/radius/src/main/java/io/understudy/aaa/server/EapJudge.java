package io.understudy.aaa.server;

import io.understudy.aaa.certificate.PublishedCrls;
import io.understudy.aaa.eap.CertificateNames;
import io.understudy.aaa.eap.EapLogins;
import io.understudy.aaa.eap.EapRequest;
import io.understudy.aaa.login.LoginVerdict;
import io.understudy.aaa.login.LoginVerdict.Outcome;
import io.understudy.aaa.login.Logins;
import io.understudy.aaa.policy.Policy;
import io.understudy.aaa.policy.RuleTrace;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Connects the EAP methods to the rules, and keeps slow password hashes off their threads. */
final class EapJudge implements EapLogins {

    private static final System.Logger LOG = System.getLogger(EapJudge.class.getName());

    private final Supplier<Optional<Policy>> policies;
    private final Logins logins;
    private final LoginJudge judge;
    private final Executor slow;
    private final Optional<PublishedCrls> crls;

    EapJudge(
            Supplier<Optional<Policy>> policies,
            Logins logins,
            LoginJudge judge,
            Executor slow,
            Optional<PublishedCrls> crls) {
        this.crls = crls;
        this.policies = policies;
        this.logins = logins;
        this.judge = judge;
        this.slow = slow;
    }

    @Override
    public void checkPassword(EapRequest request, String method, Consumer<LoginVerdict> then) {
        Policy policy = policies.get().orElseThrow();
        Runnable check =
                () -> {
                    try {
                        judge.judgePassword(request, method, policy, then);
                    } catch (RuntimeException e) {
                        LOG.log(System.Logger.Level.ERROR, "an EAP login failed", e);
                        then.accept(undecided());
                    }
                };
        if (!logins.isSlow(request.packet(), request.device(), policy)) {
            check.run();
            return;
        }
        try {
            slow.execute(check);
        } catch (RejectedExecutionException e) {
            then.accept(undecided());
        }
    }

    private static LoginVerdict undecided() {
        return new LoginVerdict(Outcome.UNKNOWN, "", "", List.of());
    }

    @Override
    public void checkCertificate(
            EapRequest request, CertificateNames names, BiConsumer<String, LoginVerdict> then) {
        crls.map(lists -> lists.isRevoked(names.serial(), names.crlUrl()))
                .orElseGet(() -> CompletableFuture.completedFuture(false))
                .thenAccept(
                        revoked -> {
                            if (revoked) {
                                String why = "the certificate is revoked";
                                recordFailure(request, "EAP-TLS", why);
                                then.accept(
                                        "", new LoginVerdict(Outcome.REFUSED, why, "", List.of()));
                            } else {
                                checkOwner(request, names, then);
                            }
                        })
                .exceptionally(
                        failure -> {
                            LOG.log(System.Logger.Level.ERROR, "an EAP login failed", failure);
                            return null;
                        });
    }

    /** Rows for the common name come first, so that another name is no way around them. */
    private void checkOwner(
            EapRequest request, CertificateNames names, BiConsumer<String, LoginVerdict> then) {
        Policy policy = policies.get().orElseThrow();
        Optional<String> principal =
                names.commonName().isEmpty() || policy.isStranger(names.commonName())
                        ? principal(request, names, policy)
                        : Optional.empty();
        String user = principal.orElse(names.commonName());
        judge.judgeCertificate(
                request.withCredentials(user),
                principal.isPresent(),
                policy,
                verdict -> then.accept(user, verdict));
    }

    /** Returns the user principal name, or else a computer's name as Windows sends it by PEAP. */
    private Optional<String> principal(EapRequest request, CertificateNames names, Policy policy) {
        if (!names.principalName().isEmpty()) {
            return Optional.of(names.principalName());
        }
        List<String> computers = names.hostNames().stream().map(name -> "host/" + name).toList();
        Optional<String> stored =
                computers.stream()
                        .filter(name -> !policy.isStranger(name))
                        .findFirst()
                        .map(name -> policy.storedName(name).orElse(name));
        if (stored.isPresent() || computers.isEmpty()) {
            return stored;
        }
        boolean byProfile =
                !names.commonName().isEmpty()
                        && judge.acceptsCertificate(
                                request.withCredentials(names.commonName()), policy);
        return byProfile ? Optional.empty() : Optional.of(computers.get(0));
    }

    @Override
    public void recordFailure(EapRequest request, String method, String reason) {
        judge.log(
                request.packet(),
                request.device(),
                request.from(),
                method,
                new LoginVerdict(Outcome.REFUSED, reason, "", List.of()),
                new RuleTrace());
    }
}
