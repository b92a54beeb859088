package io.understudy.web.security;

import io.understudy.access.account.model.ApiToken;
import io.understudy.access.api.AccessServices;
import io.understudy.access.api.AuthenticatedUser;
import io.understudy.access.api.LoginSessions;
import io.understudy.access.role.Rights;
import io.understudy.node.face.ErrorCode;
import io.understudy.text.Phrase;
import io.understudy.web.Api;
import io.understudy.web.node.NodeSource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Says who sent a request: the same answer for REST and for streams. */
@ApplicationScoped
public class AccessGate {

    private static final System.Logger LOG = System.getLogger(AccessGate.class.getName());
    private static final String SCHEME = "bearer ";

    /** What a caller may call itself; it is noted beside the address, not trusted. */
    private static final Pattern SAID = Pattern.compile("[A-Za-z0-9._@-]{1,64}");

    private final RecentSessions recent = new RecentSessions();

    @Inject private AdminToken token;
    @Inject private FailedAttempts failed;
    @Inject private NodeSource source;

    /** For the container. */
    public AccessGate() {}

    /** For tests: what the container would inject. */
    public AccessGate(AdminToken token, FailedAttempts failed, NodeSource source) {
        this.token = token;
        this.failed = failed;
        this.source = source;
    }

    /**
     * Returns who asks.
     *
     * @throws TurnedAway if the request does not prove that it comes from anybody known
     */
    public Caller admit(Asked asked) throws TurnedAway {
        String header = asked.authorization();
        if (header == null || !header.toLowerCase(Locale.ROOT).startsWith(SCHEME)) {
            return person(asked);
        }
        String offered = header.substring(SCHEME.length()).strip();
        if (offered.startsWith(ApiToken.PREFIX)) {
            return signIns()
                    .flatMap(s -> s.program(offered))
                    .map(program -> Caller.of(program, asked.address()))
                    .orElseThrow(() -> wrong(asked));
        }
        return switch (token.compare(offered)) {
            case RIGHT -> bearer(asked);
            case WRONG -> throw wrong(asked);
            case NO_TOKEN -> throw refused(ErrorCode.NO_TOKEN, asked, "request-not-checked");
        };
    }

    /** Returns whether a request has valid credentials; a wrong one is not counted or logged. */
    public boolean knows(Asked asked) {
        String header = asked.authorization();
        if (header == null || !header.toLowerCase(Locale.ROOT).startsWith(SCHEME)) {
            return asked.ticket() != null
                    && signIns()
                            .flatMap(s -> s.session(asked.ticket(), asked.half(), false))
                            .isPresent();
        }
        String offered = header.substring(SCHEME.length()).strip();
        return offered.startsWith(ApiToken.PREFIX)
                ? signIns().flatMap(s -> s.program(offered)).isPresent()
                : token.compare(offered) == AdminToken.Answer.RIGHT;
    }

    private Caller person(Asked asked) throws TurnedAway {
        if (asked.ticket() == null) {
            throw refused(ErrorCode.UNAUTHENTICATED, asked, "request-without-token");
        }
        AuthenticatedUser user =
                signIns()
                        .flatMap(s -> s.session(asked.ticket(), asked.half(), asked.personThere()))
                        .orElseThrow(
                                () ->
                                        refused(
                                                ErrorCode.UNAUTHENTICATED,
                                                asked,
                                                "session-has-ended"));
        recent.record(user, asked);
        return Caller.of(user, asked.address());
    }

    /** Returns the valid console sessions that have used this node. */
    public List<RecentSessions.Session> activeSessions() {
        return signIns().map(recent::valid).orElse(List.of());
    }

    private Optional<LoginSessions> signIns() {
        return source.accessIfPresent().map(AccessServices::sessions);
    }

    private static Caller bearer(Asked asked) {
        boolean named = asked.said() != null && SAID.matcher(asked.said()).matches();
        return new Caller(
                named ? asked.said() : Api.OPERATOR,
                asked.address(),
                asked.isFromHere() ? Rights.ROOT : Rights.FILE,
                Optional.empty());
    }

    private TurnedAway wrong(Asked asked) {
        Duration wait = failed.count(asked.address());
        if (wait.isZero()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Wrong token from " + asked.address() + " for " + asked.path());
            return refused(ErrorCode.UNAUTHENTICATED, asked, "request-with-wrong-token");
        }
        return new TurnedAway(
                ErrorCode.TOO_MANY_ATTEMPTS,
                Phrase.of("yet-another-wrong-token", asked.path()),
                Map.of("Retry-After", Long.toString(wait.toSeconds() + 1)));
    }

    private static TurnedAway refused(ErrorCode code, Asked asked, String what) {
        return new TurnedAway(
                code,
                Phrase.of(what, asked.path()),
                code == ErrorCode.UNAUTHENTICATED
                        ? Map.of("WWW-Authenticate", "Bearer realm=\"understudy\"")
                        : Map.of());
    }
}
