package io.understudy.node.survey;

import io.understudy.text.Phrase;
import java.util.List;
import java.util.Map;

/**
 * What one host has for one instance. It is sent to the other node, so it holds hashes and no
 * contents.
 *
 * @param blocking why critical services could not start
 * @param missing the same for jobs and the other services
 * @param packages versions by name
 * @param files hashes by path
 * @param accounts see {@link HostAccounts}
 * @param replaced the services whose running program was replaced on disk
 * @param configuration tells whether two surveys looked for the same things
 */
record HostSurvey(
        List<Phrase> blocking,
        List<Phrase> missing,
        Map<String, String> packages,
        Map<String, String> files,
        Map<String, String> accounts,
        List<String> replaced,
        int configuration) {}
