package io.understudy.cli.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.cli.Terminal;
import io.understudy.core.explain.Explainer;
import io.understudy.core.view.ExplanationView.NodePart;
import io.understudy.core.view.ExplanationView.Sentence;
import io.understudy.core.view.PromotableView;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ExplanationScreenTest {

    @Test
    void anActiveNodeWhoseInstanceIsDownIsNotSaidToServeIt() {
        PromotableView active =
                new PromotableView(
                        "nms", "alpha", true, true, List.of(), null, null, true, null, null);
        Sentence down = new Sentence(Explainer.ACTIVE_BUT_DOWN, Map.of("node", "alpha"), "");
        ExplanationScreen screen =
                new ExplanationScreen(new Terminal(Map.of(), Locale.ENGLISH).console());
        screen.node(new NodePart("alpha", true, "ACTIVE", active, List.of(down), List.of()));
        assertEquals(
                List.of(
                        "",
                        "alpha",
                        "  alpha is the active node, but clients are not fully served."),
                screen.lines());
    }
}
