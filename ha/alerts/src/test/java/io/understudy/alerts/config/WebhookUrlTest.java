package io.understudy.alerts.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.understudy.core.config.address.WebhookUrl;
import io.understudy.core.config.parse.Checked;
import io.understudy.core.config.parse.Problem;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WebhookUrlTest {

    private static final String DAY = "https://chat.example.org/send?key=SECRET1";
    private static final String NIGHT = "https://chat.example.org/hook/SECRET2";

    private final AlertSettings kept = read(hook("day", DAY), hook("night", NIGHT)).orThrow();

    private static Map<String, Object> hook(String name, String url) {
        return Map.of("name", name, "kind", "webhook", "url", url);
    }

    private static Checked<AlertSettings> read(Object... destinations) {
        return AlertSettingsFile.read(Map.of("destinations", List.of(destinations)));
    }

    private String shown(String name) {
        return kept.withoutSecrets().destination(name).orElseThrow().address();
    }

    @Test
    void settingsThatAreReadAndWrittenBackKeepTheirUrls() {
        Map<String, Object> tree = AlertSettingsFile.toTree(kept.withoutSecrets());
        assertFalse(tree.toString().contains("SECRET"), tree::toString);
        assertEquals(kept, AlertSettingsFile.read(tree).orThrow().completedBy(kept));
    }

    @Test
    void aRenamedDestinationKeepsItsOwnUrl() {
        AlertSettings swapped =
                read(hook("night", shown("day")), hook("late", shown("night"))).orThrow();
        assertEquals(
                read(hook("night", DAY), hook("late", NIGHT)).orThrow(), swapped.completedBy(kept));
    }

    @Test
    void aPlaceholderWithAnotherHostIsRefused() {
        AlertSettings moved =
                read(hook("day", shown("day").replace("chat.", "other.")))
                        .orThrow()
                        .completedBy(kept);
        assertEquals("destinations[0].url", AlertSettingsFile.lacking(moved).get(0).field());
    }

    /** Earlier versions check a URL in the same way. */
    @Test
    void aPlaceholderIsNoValidUrl() {
        assertFalse(WebhookUrl.isValid(shown("day")));
    }

    @Test
    void anInvalidUrlIsNotRepeatedInTheError() {
        List<Problem> problems = read(hook("day", DAY + " x")).problems();
        assertEquals("destinations[0].url", problems.get(0).field());
        assertFalse(problems.toString().contains("SECRET"), problems::toString);
    }

    @Test
    void aHostOfBothTeamsAndLogicAppsNeedsAFormatButStoredSettingsAreStillRead() {
        Map<String, Object> hook =
                new HashMap<>(
                        hook(
                                "flow",
                                "https://prod-07.westeurope.logic.azure.com:443/workflows/x?sig=x"));
        assertEquals(
                "destinations[0].format",
                AlertSettingsFile.lacking(read(hook).orThrow()).get(0).field());

        for (String format : List.of("teams", "generic")) {
            hook.put("format", format);
            assertEquals(List.of(), AlertSettingsFile.lacking(read(hook).orThrow()));
        }
    }

    @Test
    void pagerDutyNeedsItsIntegrationKey() {
        AlertSettings settings =
                read(hook("page", "https://events.pagerduty.com/v2/enqueue")).orThrow();
        assertEquals("destinations[0].token", AlertSettingsFile.lacking(settings).get(0).field());
    }

    @ParameterizedTest
    @CsvSource({
        "https://oapi.dingtalk.com/robot/send?access_token=x, DINGTALK",
        "https://qyapi.weixin.qq.com/cgi-bin/webhook/send?key=x, WECOM",
        "https://open.feishu.cn/open-apis/bot/v2/hook/x, FEISHU",
        "https://open.larksuite.com/open-apis/bot/v2/hook/x, FEISHU",
        "https://contoso.webhook.office.com/webhookb2/x, TEAMS",
        "https://default0a.4e.environment.api.powerplatform.com:443/powerautomate/x?sig=x, TEAMS",
        "https://Events.EU.pagerduty.com/v2/enqueue, PAGERDUTY",
        "https://notdingtalk.com/dingtalk.com, GENERIC",
        "https://hooks.slack.com/services/x, GENERIC"
    })
    void theFormatFollowsTheHostUnlessItIsSet(String url, WebhookFormat format) {
        assertEquals(format, WebhookFormat.AUTO.resolve(url));
        assertEquals(WebhookFormat.TEAMS, WebhookFormat.TEAMS.resolve(url));
    }
}
