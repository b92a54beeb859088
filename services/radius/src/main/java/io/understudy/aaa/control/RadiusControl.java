package io.understudy.aaa.control;

import io.understudy.aaa.login.DirectoryUsers;
import io.understudy.aaa.policy.Policy;
import io.understudy.aaa.quota.UsageReporter;
import io.understudy.aaa.totp.TotpVerifier;
import io.understudy.aaa.view.RadiusStatistics;
import io.understudy.aaa.view.ReplayRequest;
import io.understudy.aaa.view.TrialLogin;
import io.understudy.aaa.view.TrialOutcome;
import io.understudy.part.control.ControlRoutes;
import io.understudy.part.control.ServiceException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.Optional;
import java.util.function.Supplier;

/** The control port of the RADIUS server. It serves test logins, usage and statistics. */
public final class RadiusControl implements ControlRoutes {

    /** The path to which a {@link TrialLogin} is posted. */
    public static final String TEST_LOGIN = "trial";

    /** The path to which a {@link UsageReporter.Request} is posted. */
    public static final String USAGE = "usage";

    /** The path to which a {@link UsageReporter.AccessRequest} is posted. */
    public static final String ACCESS = "access";

    /** The path to which a {@link ReplayRequest} is posted. */
    public static final String REPLAY = "replay";

    /** The path of the {@link RadiusStatistics}. */
    public static final String STATISTICS = "statistics";

    /** The published setting with the number of users that the server loads at most. */
    public static final String MAX_USERS = "max-users";

    /** The published setting with the time zone of the dates in rules. */
    public static final String TIME_ZONE = "time-zone";

    /** The published setting with the groups that may use self-service; absent if it is off. */
    public static final String SELF_SERVICE = "self-service";

    /** The value of {@link #SELF_SERVICE} for every user. */
    public static final String ALL_GROUPS = "*";

    /** The published setting with the key for new secrets; absent if they are not encrypted. */
    public static final String KEY_FILE = "key-file";

    /** The published setting with the site's dictionaries; absent if there are none. */
    public static final String DICTIONARY_DIRECTORY = "dictionary-directory";

    /** The published setting that changes whenever the server has read those dictionaries. */
    public static final String DICTIONARY_READ_AT = "dictionary-read-at";

    private static final int MAX_PASSWORD_BYTES = 128;
    private static final int MAX_NAME_LENGTH = 60;

    private final Supplier<Optional<Policy>> policy;
    private final Supplier<RadiusStatistics> statistics;
    private final UsageReporter usage;
    private final LoginTester tester;

    public RadiusControl(
            Supplier<Optional<Policy>> policy,
            Supplier<RadiusStatistics> statistics,
            UsageReporter usage,
            Optional<DirectoryUsers> directory,
            Optional<TotpVerifier> codes,
            Clock clock,
            String node) {
        this.policy = policy;
        this.statistics = statistics;
        this.usage = usage;
        this.tester = new LoginTester(new SecureRandom(), directory, codes, clock, node);
    }

    @Override
    public Optional<Route> route(String method, String path) {
        if (method.equals("GET") && path.equals(STATISTICS)) {
            return Optional.of(request -> statistics.get());
        }
        if (method.equals("POST") && path.equals(USAGE)) {
            return Optional.of(
                    request ->
                            usage.report(request.as(UsageReporter.Request.class), currentPolicy()));
        }
        if (method.equals("POST") && path.equals(ACCESS)) {
            return Optional.of(
                    request ->
                            usage.access(
                                    request.as(UsageReporter.AccessRequest.class),
                                    currentPolicy()));
        }
        if (method.equals("POST") && path.equals(REPLAY)) {
            return Optional.of(
                    request -> tester.replay(request.as(ReplayRequest.class), currentPolicy()));
        }
        return method.equals("POST") && path.equals(TEST_LOGIN)
                ? Optional.of(request -> test(request.as(TrialLogin.class)))
                : Optional.empty();
    }

    private TrialOutcome test(TrialLogin login) throws ServiceException {
        if (login.user() == null || login.user().isBlank() || login.password() == null) {
            throw new ServiceException(ServiceException.Kind.MALFORMED_REQUEST, "aaa-trial-lacks");
        }
        if (login.password().getBytes(StandardCharsets.UTF_8).length > MAX_PASSWORD_BYTES
                || login.user().length() > MAX_NAME_LENGTH
                || login.station() != null && login.station().length() > MAX_NAME_LENGTH) {
            throw new ServiceException(ServiceException.Kind.MALFORMED_REQUEST, "aaa-trial-long");
        }
        return tester.decide(login, currentPolicy(), usage);
    }

    private Policy currentPolicy() throws ServiceException {
        Optional<Policy> current = policy.get();
        if (current.isEmpty()) {
            throw new ServiceException(ServiceException.Kind.PART_SILENT, "aaa-no-users");
        }
        return current.get();
    }
}
