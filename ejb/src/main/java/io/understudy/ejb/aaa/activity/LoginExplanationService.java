package io.understudy.ejb.aaa.activity;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.understudy.aaa.control.RadiusControl;
import io.understudy.aaa.view.ReplayOutcome;
import io.understudy.aaa.view.ReplayRequest;
import io.understudy.aaa.view.RuleEvaluation;
import io.understudy.ejb.aaa.activity.LoginExplanation.Basis;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.ControlClient;
import io.understudy.ejb.management.Manages;
import io.understudy.ejb.management.ReadOnly;
import io.understudy.json.Json;
import io.understudy.part.control.ServiceException;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Explains an entry of the authentication log. */
@Stateless
@Manages(BuiltInService.AAA)
public class LoginExplanationService {

    private static final RuleEvaluation NONE = new RuleEvaluation(List.of(), List.of(), false);

    @Inject private LoginLogRepository log;
    @Inject private ControlClient daemon;

    /**
     * Returns what was recorded, or else asks this node's daemon to evaluate the login again.
     *
     * @param current asks the daemon even if something was recorded
     */
    @ReadOnly
    public LoginExplanation explain(long id, boolean current) throws ServiceException {
        LoginEntry login =
                log.findById(id)
                        .orElseThrow(
                                () ->
                                        new ServiceException(
                                                ServiceException.Kind.NOT_FOUND,
                                                "aaa-login-unknown",
                                                id));
        Optional<RuleEvaluation> recorded =
                log.findExplanation(id).flatMap(LoginExplanationService::parse);
        boolean proxied = text(login.method()).startsWith("proxy");
        if (proxied || (recorded.isPresent() && !current)) {
            return new LoginExplanation(
                    login,
                    recorded.isPresent() ? Basis.RECORDED : Basis.PROXIED,
                    recorded.isPresent(),
                    recorded.orElse(NONE),
                    login.reason(),
                    login.rule());
        }
        ReplayRequest request =
                new ReplayRequest(
                        login.at(),
                        login.user(),
                        text(login.method()),
                        text(login.station()),
                        text(login.address()),
                        text(login.port()),
                        recorded.orElse(NONE).request());
        ReplayOutcome now =
                daemon.call(
                        BuiltInService.AAA,
                        "POST",
                        RadiusControl.REPLAY,
                        request,
                        ReplayOutcome.class);
        return new LoginExplanation(
                login,
                Basis.CURRENT,
                recorded.isPresent(),
                now.evaluation(),
                now.reason(),
                now.rule());
    }

    private static Optional<RuleEvaluation> parse(String json) {
        try {
            return Optional.ofNullable(Json.LENIENT.readValue(json, RuleEvaluation.class));
        } catch (JsonProcessingException writtenByAnotherTool) {
            return Optional.empty();
        }
    }

    private static String text(String column) {
        return Objects.toString(column, "");
    }
}
