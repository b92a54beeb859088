package io.understudy.ejb.aaa.activity;

import io.understudy.aaa.control.RadiusControl;
import io.understudy.aaa.policy.Policy;
import io.understudy.aaa.view.TrialLogin;
import io.understudy.aaa.view.TrialOutcome;
import io.understudy.ejb.aaa.user.NetworkUser;
import io.understudy.ejb.aaa.user.RadiusUserService;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.ControlClient;
import io.understudy.ejb.management.Manages;
import io.understudy.ejb.management.ReadOnly;
import io.understudy.part.control.ServiceException;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.validation.constraints.NotNull;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Searches the authentication log, explains rejections and tests logins. */
@Stateless
@Manages(BuiltInService.AAA)
public class RadiusLoginService {

    private static final int RECENT_LOGINS = 20;

    @Inject private LoginLogRepository log;
    @Inject private LoginStatisticsCache statistics;
    @Inject private RadiusUserService users;
    @Inject private ControlClient daemon;

    /**
     * Returns a page of logins, newest first.
     *
     * @param text a user, MAC address or NAS; empty for all
     * @param after the cursor of the previous page; empty for the first page
     */
    @ReadOnly
    public LoginEntries list(String text, boolean rejectedOnly, String after, int limit)
            throws ServiceException {
        List<LoginEntry> logins = log.find(subject(text), rejectedOnly, after, limit);
        if (logins.size() < limit) {
            return new LoginEntries(logins, "");
        }
        LoginEntry last = logins.get(limit - 1);
        return new LoginEntries(
                logins, new TimeCursor(Instant.parse(last.at()), last.id()).toString());
    }

    /** Explains the last rejection of a user, MAC address or NAS. */
    @ReadOnly
    public LoginDiagnosis diagnose(String text) throws ServiceException {
        LoginSubject subject = subject(text);
        List<LoginEntry> recent = log.find(subject, false, "", RECENT_LOGINS);
        Optional<LoginEntry> rejection = log.find(subject, true, "", 1).stream().findFirst();
        LoginSubject.Kind kind = recent.isEmpty() ? LoginSubject.Kind.NOBODY : subject.kind();
        String name = rejection.map(LoginEntry::user).orElse(text.strip());
        return new LoginDiagnosis(
                kind.name(),
                text.strip(),
                log.count(subject, false),
                log.count(subject, true),
                rejection.orElse(null),
                rejection.isPresent() && !recent.isEmpty() && recent.get(0).accepted(),
                kind == LoginSubject.Kind.DEVICE ? null : account(name).orElse(null),
                recent);
    }

    /** Returns the statistics of the last 24 hours. */
    @ReadOnly
    public LoginStatistics statistics() throws ServiceException {
        return statistics.get();
    }

    /** Returns the logins of a period up to now. */
    @ReadOnly
    public LoginActivity activity(Duration period) throws ServiceException {
        return statistics.activity(period);
    }

    /** Asks this node's daemon how it would answer a PAP login. This needs no database. */
    @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
    public TrialOutcome test(@NotNull(message = "part-body-wrong") TrialLogin login)
            throws ServiceException {
        return daemon.call(
                BuiltInService.AAA, "POST", RadiusControl.TEST_LOGIN, login, TrialOutcome.class);
    }

    /** Returns the first meaning of the text that has any logins, or else the last one. */
    private LoginSubject subject(String text) throws ServiceException {
        List<LoginSubject> candidates = LoginSubject.candidates(text.strip());
        int last = candidates.size() - 1;
        for (LoginSubject candidate : candidates.subList(0, last)) {
            if (!log.find(candidate, false, "", 1).isEmpty()) {
                return candidate;
            }
        }
        return candidates.get(last);
    }

    private Optional<NetworkUser> account(String name) throws ServiceException {
        Optional<NetworkUser> exact = users.find(name);
        return exact.isPresent() ? exact : users.find(Policy.withoutDomain(name));
    }
}
