package io.understudy.alerts.rule;

import io.understudy.core.move.MoveKind;
import io.understudy.core.state.Gravity;
import io.understudy.core.view.EventView;
import io.understudy.text.Messages;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.HashMap;
import java.util.Map;

/**
 * The alert for a completed failover. It comes from the event and not from the headline, which only
 * describes the present and may be green again within seconds.
 */
final class FailoverAlerts {

    /** The code of the alert. */
    static final String CODE = "FAILED_OVER";

    private FailoverAlerts() {}

    static boolean isFailover(EventView event) {
        return event.code().equals("MOVED")
                && event.instance() != null
                && event.details() != null
                && MoveKind.FAILOVER.name().equals(event.details().get("movekind"));
    }

    static Alert matter(EventView event) {
        return new Alert("failover/" + event.number(), CODE, Gravity.WARN, true, null, event, null);
    }

    /** Instances with the same result here are reported in one alert. */
    static String cause(EventView event) {
        Map<String, String> details = event.details();
        return details.get("from") + "/" + details.get("to") + "/" + details.get("reason");
    }

    static String sentence(EventView event, Messages words) {
        Map<String, String> values = new HashMap<>(event.details());
        values.put("instance", event.instance());
        String millis = values.getOrDefault("total", "");
        if (millis.matches("[0-9]{1,18}")) {
            BigDecimal seconds = BigDecimal.valueOf(Long.parseLong(millis), 3);
            values.put("seconds", seconds.setScale(1, RoundingMode.UP).toPlainString());
        }
        return words.text("notice.failover", values);
    }
}
