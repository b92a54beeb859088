package io.understudy.aaa.server;

import io.understudy.aaa.change.Contacts;
import io.understudy.aaa.drop.DropReason;
import io.understudy.aaa.eap.EapRequest;
import io.understudy.aaa.eap.PasswordMethods;
import io.understudy.aaa.login.LoginVerdict;
import io.understudy.aaa.login.Logins;
import io.understudy.aaa.login.TotpLogins;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.packet.Proof;
import io.understudy.aaa.policy.Device;
import io.understudy.aaa.policy.Policy;
import io.understudy.aaa.policy.RuleTrace;
import io.understudy.aaa.proxy.FederationClients;
import io.understudy.aaa.proxy.RealmProxy;
import io.understudy.aaa.quota.QuotaVerdicts;
import io.understudy.aaa.traffic.PortMonitor;
import io.understudy.aaa.tunnel.Tunnels;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;

/** Answers logins. */
final class LoginDesk extends Desk {

    private static final System.Logger LOG = System.getLogger(LoginDesk.class.getName());

    private final LoginJudge judge;
    private final Signers signers;
    private final SlowLoginQueue slow;
    private final Optional<Tunnels> tunnels;
    private final PasswordMethods eapMethods;
    private final Optional<RealmProxy> proxy;
    private final FederationClients federation;

    /**
     * @param slow checks passwords that take long, so that others need not wait; refuses when it
     *     has enough to do
     * @param tunnels take the methods that need one, if they can be had here
     */
    LoginDesk(
            Supplier<Optional<Policy>> policies,
            PortMonitor monitor,
            int mostOfOne,
            Contacts contacts,
            LoginJudge judge,
            Signers signers,
            ExecutorService slow,
            Optional<Tunnels> tunnels,
            PasswordMethods eapMethods,
            Optional<RealmProxy> proxy,
            FederationClients federation) {
        super(policies, monitor, mostOfOne, contacts);
        this.judge = judge;
        this.signers = signers;
        this.slow = new SlowLoginQueue(slow);
        this.tunnels = tunnels;
        this.eapMethods = eapMethods;
        this.proxy = proxy;
        this.federation = federation;
    }

    @Override
    int statusAnswer() {
        return Packet.ACCESS_ACCEPT;
    }

    @Override
    DropReason prove(Packet packet, Device device, InetSocketAddress from) {
        if (packet.code() != Packet.ACCESS_REQUEST) {
            return DropReason.WRONG_KIND;
        }
        boolean eap = packet.first(Attribute.EAP_MESSAGE).isPresent();
        if (packet.first(Attribute.MESSAGE_AUTHENTICATOR).isEmpty()) {
            return eap || isOwed(packet, device, from.getAddress())
                    ? DropReason.NO_MESSAGE_AUTHENTICATOR
                    : null;
        }
        if (!Proof.hasMessageAuthenticator(packet, device.secret())) {
            return DropReason.WRONG_SECRET;
        }
        // With EAP every device sends it, so that says nothing of its other logins.
        if (!eap && device.messageAuthenticator() != Device.Demand.NO) {
            signers.learn(from.getAddress(), packet);
        }
        return null;
    }

    private boolean isOwed(Packet login, Device device, InetAddress address) {
        return switch (device.messageAuthenticator()) {
            case YES -> true;
            case NO -> false;
            case AUTO -> !signers.admitUnsigned(address, login);
        };
    }

    @Override
    DropReason take(RadiusCall call, Policy policy) {
        if (proxy.isPresent() && forward(proxy.get(), call, policy)) {
            call.request().exempt();
            return null;
        }
        if (tunnels.isPresent() && tunnels.get().isTheirs(call.packet())) {
            return tunnels.get()
                            .pass(
                                    call.packet(),
                                    call.device(),
                                    call.from(),
                                    (code, attributes) -> answer(call, code, attributes))
                    ? null
                    : DropReason.BUSY;
        }
        if (PasswordMethods.isMsChap(call.packet())) {
            eapMethods.answerBare(
                    new EapRequest(call.packet(), call.device(), call.from()),
                    verdict -> answer(call, verdict));
            return null;
        }
        if (!judge.isSlow(call, policy)) {
            decide(call, policy);
            return null;
        }
        boolean queued =
                slow.offer(
                        policy.user(call.packet().text(Attribute.USER_NAME)),
                        () -> {
                            try {
                                decide(call, policy);
                            } catch (RuntimeException | Error e) {
                                drop(DropReason.FAILED, call);
                                LOG.log(System.Logger.Level.ERROR, "a login failed", e);
                            }
                        });
        return queued ? null : DropReason.BUSY;
    }

    private boolean forward(RealmProxy to, RadiusCall call, Policy policy) {
        RuleTrace trace = new RuleTrace();
        return to.forwardLogin(
                call.packet(),
                call.device(),
                call.from(),
                policy.traced(trace),
                verdict -> {
                    answer(call, verdict);
                    String method = "proxy, " + Logins.method(call.packet());
                    judge.log(call.packet(), call.device(), call.from(), method, verdict, trace);
                });
    }

    private void decide(RadiusCall call, Policy policy) {
        judge.judge(call, policy, verdict -> answer(call, verdict));
    }

    private void answer(RadiusCall call, LoginVerdict verdict) {
        switch (verdict.outcome()) {
            case ACCEPTED -> answer(call, Packet.ACCESS_ACCEPT, verdict.answer());
            case REFUSED -> answer(call, Packet.ACCESS_REJECT, verdict.answer());
            case CHALLENGED -> answer(call, Packet.ACCESS_CHALLENGE, verdict.answer());
            case UNKNOWN -> {
                // Silence, so that the device asks the other server.
                if (verdict.why().equals(TermsEnforcer.POOL_UNAVAILABLE)
                        || verdict.why().equals(TotpLogins.UNAVAILABLE)
                        || verdict.why().equals(QuotaVerdicts.UNAVAILABLE)) {
                    call.request().exempt();
                }
            }
        }
    }

    /** Every response to a login leaves through here, whatever its method. */
    private void answer(RadiusCall call, int code, List<Attribute> attributes) {
        call.answer(
                code,
                federation.contains(call.from().getAddress())
                        ? FederationClients.shareable(call.packet(), code, attributes)
                        : attributes);
    }
}
