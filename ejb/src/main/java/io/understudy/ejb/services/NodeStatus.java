package io.understudy.ejb.services;

import io.understudy.ejb.services.ServiceView.ServiceState;
import io.understudy.text.EnglishInJson;
import io.understudy.text.Phrase;
import java.util.Map;

/**
 * What a node reports about the built-in services that it runs.
 *
 * @param services by their IDs
 */
record NodeStatus(Map<String, ProcessStatus> services) {

    /**
     * One service on one node.
     *
     * @param revision of the settings with which it runs; empty if they have not worked here yet,
     *     or are not managed
     * @param problem in English; empty if there is none
     * @param stoppedByHand whether an operator has stopped it
     */
    record ProcessStatus(
            ServiceState state,
            String revision,
            @EnglishInJson Phrase problem,
            boolean stoppedByHand) {
        static final Phrase NO_PROBLEM = Phrase.plain("");
    }
}
