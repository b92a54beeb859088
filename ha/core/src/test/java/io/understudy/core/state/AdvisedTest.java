package io.understudy.core.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.recovery.OperatorAction;
import io.understudy.text.Messages;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Each advice tells an operator to ask for something that is offered in that situation. */
class AdvisedTest {

    private static final Map<OperatorAction, Pattern> SAID =
            Map.of(
                    OperatorAction.RECOVER, Pattern.compile("\\bRecover\\b"),
                    OperatorAction.FAILOVER, Pattern.compile("understudy failover"),
                    OperatorAction.FALLBACK, Pattern.compile("fail back (when convenient|now)"));

    private static Set<OperatorAction> offered(PairSituation s) {
        return Buttons.offers(s).stream()
                .filter(Buttons.Offer::offered)
                .map(Buttons.Offer::action)
                .collect(Collectors.toCollection(() -> EnumSet.noneOf(OperatorAction.class)));
    }

    private static void note(Map<String, PairSituation> refused, PairSituation s) {
        String advice = PairStates.derive(s).home().advice();
        Set<OperatorAction> asked = EnumSet.copyOf(Advised.now(advice));
        asked.removeAll(offered(s));
        if (!asked.isEmpty()) {
            refused.putIfAbsent(advice + " asks for " + asked, s);
        }
    }

    /** The same in maintenance, with or without a database; or on the home node alone. */
    private static PairSituation as(
            PairSituation s, boolean alone, boolean held, boolean replicated) {
        return new PairSituation(
                s.home(),
                alone ? s.home() : s.backup(),
                alone ? s.home() : s.assigned(),
                s.holder(),
                s.homeFacts(),
                alone ? s.homeFacts() : s.backupFacts(),
                s.reason(),
                s.parked(),
                s.failed(),
                s.standbyInSync(),
                s.enabled(),
                s.majority(),
                held,
                replicated);
    }

    @Test
    void noAdviceAsksForWhatIsRefused() {
        Map<String, PairSituation> refused = new TreeMap<>();
        PairStatesTest.everySituation(
                s -> {
                    note(refused, s);
                    note(refused, as(s, false, true, true));
                    note(refused, as(s, true, false, true));
                    note(refused, as(s, true, true, false));
                });
        assertEquals(Map.of(), refused);
    }

    @Test
    void theTableSaysWhatTheTextsSay() {
        Messages english = Messages.in(Locale.ENGLISH);
        Set<String> differs = new TreeSet<>();
        for (String advice : Gravity.weighed()) {
            String text = english.text("advice." + advice);
            SAID.forEach(
                    (action, words) -> {
                        boolean said = words.matcher(text).find();
                        if (said != Advised.now(advice).contains(action)) {
                            differs.add(advice + ": " + action + ": " + text);
                        }
                    });
        }
        assertEquals(Set.of(), differs);
    }
}
