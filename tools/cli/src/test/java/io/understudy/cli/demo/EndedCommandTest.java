package io.understudy.cli.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.cli.remote.NodeClient;
import io.understudy.core.service.ServiceEnd;
import io.understudy.core.view.ClusterView;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EndedCommandTest {

    private static final Phrase ENDED = Phrase.of("heard.service", "command", ServiceEnd.said(0));

    @Test
    void whatEndsAgainAndAgainIsToldWithItsStatus() throws IOException {
        EndedCommand ended = new EndedCommand("alpha", Optional.of(0), ENDED.toString());
        assertEquals(Optional.of(ended), EndedCommand.in(view("command", "DOWN", 2, ENDED)));
        assertEquals(Optional.of(ended), EndedCommand.in(view("command", "FAILED", 0, ENDED)));
    }

    @Test
    void whatCannotEvenBeStartedHasNoStatus() throws IOException {
        EndedCommand ended = new EndedCommand("alpha", Optional.empty(), "no such file");
        assertEquals(
                Optional.of(ended),
                EndedCommand.in(view("command", "DOWN", 3, Phrase.plain("no such file"))));
    }

    @Test
    void aFirstEndMayBeTheLastAndTheDemosOwnServiceIsWaitedFor() throws IOException {
        assertEquals(Optional.empty(), EndedCommand.in(view("command", "DOWN", 1, ENDED)));
        assertEquals(Optional.empty(), EndedCommand.in(view("command", "RUNNING", 2, ENDED)));
        assertEquals(Optional.empty(), EndedCommand.in(view("ticket-desk", "FAILED", 3, ENDED)));
    }

    private static ClusterView view(String service, String condition, int restarts, Phrase problem)
            throws IOException {
        String told =
                "{'groups':[{'instances':[{'services':[{'name':'%s','node':'alpha',"
                        + "'condition':'%s','restarts':%d,'problem':'-','problemMessage':%s}]}]}]}";
        String json =
                told.replace('\'', '"')
                        .formatted(
                                service,
                                condition,
                                restarts,
                                NodeClient.JSON.writeValueAsString(problem));
        return NodeClient.JSON.readValue(json, ClusterView.class);
    }
}
