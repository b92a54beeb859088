package io.understudy.cli.freeradius;

import io.understudy.aaa.policy.Quota;
import io.understudy.aaa.policy.QuotaType;
import io.understudy.cli.freeradius.Findings.Effect;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A site's {@code sqlcounter} modules. Each becomes a quota, or its check attribute rejects. */
final class SqlCounters {

    /** The resets of the counters that FreeRADIUS ships. */
    private static final Map<String, String> STANDARD =
            Map.of(
                    "max-daily-session", "daily",
                    "max-weekly-session", "weekly",
                    "max-monthly-session", "monthly",
                    "max-all-session", "never",
                    "expire-after", "never",
                    "access-period", "never");

    private final Map<String, Counter> carried = new HashMap<>();
    private final Set<String> blocked = new HashSet<>();

    /** A module, and the quota that counts the same, if there is one. */
    private record Counter(ConfigNode module, String attribute, Optional<QuotaType> type) {
        static Counter of(ConfigNode module) {
            String attribute = name(module, "check_name").toLowerCase(Locale.ROOT);
            boolean byUser =
                    module.get("reset_day").matches("1?")
                            && module.get("key").matches("&?(Stripped-)?User-Name");
            Optional<QuotaType> type =
                    isStandard(module, attribute)
                            ? QuotaType.named(attribute)
                            : CounterQuery.recognise(module.get("query"), module.get("reset"))
                                    .filter(
                                            found ->
                                                    !found.isTime()
                                                            || reply(module)
                                                                    .equalsIgnoreCase(
                                                                            "Session-Timeout"));
            return new Counter(module, attribute, type.filter(found -> byUser));
        }

        boolean keepsName() {
            return type.isPresent() && type.equals(QuotaType.named(attribute));
        }

        /** Two counters cannot share a check attribute here, nor a type of quota. */
        boolean yieldsTo(Counter other) {
            return !other.equals(this)
                    && !(keepsName() && other.keepsName())
                    && (attribute.equals(other.attribute)
                            || (!keepsName()
                                    && (type.equals(other.type)
                                            || type.equals(QuotaType.named(other.attribute)))));
        }
    }

    /** Reads the counters that the site calls, and reports each that is not a standard one. */
    void read(List<ConfigNode> modules, Findings findings) {
        List<Counter> counters = modules.stream().map(Counter::of).toList();
        for (Counter counter : counters) {
            ConfigNode module = counter.module();
            String subject = module.name() + " (" + module.get("check_name") + ")";
            if (counter.type().isEmpty() || counters.stream().anyMatch(counter::yieldsTo)) {
                blocked.add(counter.attribute());
                findings.add(Effect.NOTE, module.source(), subject, "counter");
            } else if (!isStandard(module, counter.attribute())) {
                carried.put(counter.attribute(), counter);
                findings.add(
                        Effect.NOTE,
                        module.source(),
                        subject,
                        "counter-quota",
                        counter.type().get().attribute());
            }
        }
    }

    private static boolean isStandard(ConfigNode module, String attribute) {
        String query = module.get("query").toLowerCase(Locale.ROOT);
        return module.get("reset").equals(STANDARD.get(attribute))
                && query.contains(
                        attribute.startsWith("max-") ? "acctsessiontime" : "acctstarttime")
                && !query.matches(".*(octets|count\\().*");
    }

    private static String name(ConfigNode module, String key) {
        return module.get(key).replaceFirst("^&?((control|reply):)?", "");
    }

    private static String reply(ConfigNode module) {
        return name(module, "reply_name").isEmpty()
                ? "Session-Timeout"
                : name(module, "reply_name");
    }

    /**
     * Returns whether rows with this attribute must reject: its counter is not carried over, or the
     * name means nothing to FreeRADIUS and would replace a counter's limit here.
     */
    boolean blocks(String attribute) {
        String key = attribute.toLowerCase(Locale.ROOT);
        return blocked.contains(key)
                || (!carried.containsKey(key)
                        && carried.values().stream()
                                .anyMatch(counter -> counter.type().equals(QuotaType.named(key))));
    }

    /** Returns a counter's check item as the quota that it becomes, and any other item as it is. */
    SourceRule asQuota(SourceRule item) {
        Counter counter = carried.get(item.attribute().toLowerCase(Locale.ROOT));
        if (counter == null) {
            return item;
        }
        QuotaType type = counter.type().orElseThrow();
        Optional<String> reply =
                Optional.of(reply(counter.module())).filter(name -> !type.isTime());
        return new SourceRule(
                item.source(),
                type.attribute(),
                item.op(),
                Quota.value(item.text(), reply),
                item.syntax());
    }
}
