package io.understudy.core.view;

import io.understudy.text.EnglishInJson;
import io.understudy.text.Phrase;
import java.util.List;
import java.util.Map;

/**
 * The destinations that are told what is the matter with the cluster, and how that goes.
 *
 * @param version of the settings; "0" before the first
 * @param settings as they are written, without their secrets
 * @param teller the node that tells; null: none does yet, or nobody is to be told
 * @param destinations how each has been reached
 * @param agents what answers by SNMP on each node
 */
public record NoticesView(
        String version,
        Map<String, Object> settings,
        String teller,
        List<Reached> destinations,
        List<Agent> agents) {

    /**
     * A destination. {@code reached} and {@code tried}: when it last took something, and when it
     * was last told anything, ISO 8601 or null; {@code problem} what was wrong then, or null;
     * {@code failures} how often in a row; {@code lost} how many notices were given up.
     */
    public record Reached(
            String name,
            String reached,
            String tried,
            int failures,
            @EnglishInJson Phrase problem,
            long lost) {}

    /**
     * A node as managers know it: {@code engine} its id of SNMP v3 in hexadecimal digits, {@code
     * address} where its agent answers, or null; {@code problem} why it does not, as the asked node
     * knows of itself, or null.
     */
    public record Agent(
            String node, String engine, String address, @EnglishInJson Phrase problem) {}

    /** How a test went from one node; {@code problem} is null where it arrived. */
    public record Trial(String node, boolean arrived, long millis, @EnglishInJson Phrase problem) {}
}
