package io.understudy.aaa.control;

import io.understudy.aaa.explanation.LoginReplay;
import io.understudy.aaa.login.DirectoryUsers;
import io.understudy.aaa.login.LoginReasons;
import io.understudy.aaa.login.LoginVerdict;
import io.understudy.aaa.login.LoginVerdict.Outcome;
import io.understudy.aaa.login.Logins;
import io.understudy.aaa.login.ReplySize;
import io.understudy.aaa.login.SlowHashes;
import io.understudy.aaa.login.TotpLogins;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.MalformedPacketException;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.packet.RadiusRequests;
import io.understudy.aaa.policy.AttributeMask;
import io.understudy.aaa.policy.Device;
import io.understudy.aaa.policy.Policy;
import io.understudy.aaa.policy.VoucherNames;
import io.understudy.aaa.quota.UsageReporter;
import io.understudy.aaa.totp.TotpVerifier;
import io.understudy.aaa.view.ReplayOutcome;
import io.understudy.aaa.view.ReplayRequest;
import io.understudy.aaa.view.TrialLogin;
import io.understudy.aaa.view.TrialOutcome;
import io.understudy.part.control.ServiceException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Evaluates a PAP login against the current policy, without a NAS. */
final class LoginTester {

    private static final String SECRET = "of nobody else";

    private final Logins logins;
    private final RadiusRequests requests;
    private final Clock clock;
    private final String node;

    LoginTester(
            SecureRandom random,
            Optional<DirectoryUsers> directory,
            Optional<TotpVerifier> codes,
            Clock clock,
            String node) {
        this.logins = new Logins(new SlowHashes(random), () -> "", directory, codes);
        this.requests = new RadiusRequests(random, SECRET);
        this.clock = clock;
        this.node = node;
    }

    synchronized TrialOutcome decide(TrialLogin login, Policy policy, UsageReporter usage)
            throws ServiceException {
        byte[] authenticator = requests.authenticator();
        List<Attribute> attributes = new ArrayList<>();
        attributes.add(RadiusRequests.text(Attribute.USER_NAME, login.user()));
        attributes.add(requests.password(login.password(), authenticator));
        if (login.station() != null && !login.station().isBlank()) {
            attributes.add(
                    RadiusRequests.text(Attribute.CALLING_STATION_ID, login.station().strip()));
        }
        Device device =
                new Device("console", SECRET.getBytes(StandardCharsets.UTF_8), Device.Demand.NO);
        try {
            Packet request =
                    Packet.read(
                            ByteBuffer.wrap(
                                    requests.login(
                                            true,
                                            authenticator,
                                            attributes.toArray(Attribute[]::new))));
            request = VoucherNames.separate(request);
            LoginVerdict verdict =
                    ReplySize.checked(
                            logins.ask(request, device, policy, clock.instant()).join(), request);
            if (verdict.why().equals(TotpLogins.UNAVAILABLE)) {
                throw new ServiceException(ServiceException.Kind.PART_SILENT, "totp-no-database");
            }
            if (verdict.outcome() == Outcome.UNKNOWN) {
                throw new ServiceException(ServiceException.Kind.PART_SILENT, "aaa-no-directory");
            }
            verdict = usage.limit(verdict, request.text(Attribute.USER_NAME), policy);
            boolean accepted = verdict.outcome() == Outcome.ACCEPTED;
            return new TrialOutcome(
                    accepted,
                    LoginReasons.read(verdict.why(), accepted),
                    verdict.rule(),
                    accepted
                            ? verdict.answer().stream().map(AttributeMask::shown).toList()
                            : List.of(),
                    node);
        } catch (MalformedPacketException e) {
            throw new IllegalStateException("what this server writes it can read", e);
        }
    }

    ReplayOutcome replay(ReplayRequest login, Policy policy) throws ServiceException {
        return LoginReplay.run(login, policy, logins);
    }
}
