package io.understudy.devices.template;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.understudy.devices.intent.FactDifference.Subject;
import java.util.List;
import java.util.Map;

/**
 * A template as it stands in its file. {@code docs/reference/devices.md} explains each key. What is
 * left out is null, or taken from the template named by {@code like}.
 */
record TemplateFile(
        String like,
        String title,
        String ask,
        String knows,
        String prompt,
        Enable enable,
        List<String> quiet,
        String noise,
        List<String> refused,
        List<String> denied,
        Map<String, String> answers,
        List<String> hide,
        String read,
        List<String> ignore,
        @JsonProperty("ignore-case") Boolean ignoreCase,
        Unsaved unsaved,
        List<String> enter,
        List<String> leave,
        Returns returns,
        List<String> save,
        String saved,
        String test,
        Map<String, String> versions,
        Map<String, Section> sections,
        Definition definition,
        List<Servers> servers,
        List<Setting> settings) {

    /** The command that raises the level, when the prompt shows a low one. */
    record Enable(String when, String command, String password) {}

    /** The command whose answer shows changes that are not saved. */
    record Unsaved(String ask, String line) {}

    /** The timed way back of the device itself. */
    record Returns(String when, List<String> enter, List<String> keep) {}

    /** A part of the configuration with a view of its own. */
    record Section(String line, List<String> enter, List<String> leave, List<String> remove) {}

    /** Servers that are defined in one place and named in another. */
    record Definition(
            String in,
            String line,
            String secret,
            @JsonProperty("remove-secret") List<String> removeSecret,
            List<String> enter,
            List<String> add,
            List<String> leave,
            List<String> remove) {}

    /** A list of managers or servers. */
    record Servers(
            Subject subject,
            String section,
            String line,
            List<String> add,
            List<String> remove,
            List<String> first,
            @JsonProperty("remove-first") List<String> removeFirst,
            List<String> keep,
            boolean ordered) {

        /** Returns whether it has names of servers that are defined elsewhere. */
        boolean isOfNames() {
            return line.contains("(?<name>");
        }
    }

    /** A single value. */
    record Setting(
            Subject subject,
            String section,
            String line,
            String usual,
            String wanted,
            List<String> set,
            List<String> unset) {}

    /** Returns whether the device compares the names of sections without case. */
    boolean ignoresCase() {
        return Boolean.TRUE.equals(ignoreCase);
    }

    /** Returns this template with what it leaves out taken from another. */
    TemplateFile over(TemplateFile other) {
        return new TemplateFile(
                null,
                either(title, other.title),
                either(ask, other.ask),
                either(knows, other.knows),
                either(prompt, other.prompt),
                either(enable, other.enable),
                either(quiet, other.quiet),
                either(noise, other.noise),
                either(refused, other.refused),
                either(denied, other.denied),
                either(answers, other.answers),
                either(hide, other.hide),
                either(read, other.read),
                either(ignore, other.ignore),
                either(ignoreCase, other.ignoreCase),
                either(unsaved, other.unsaved),
                either(enter, other.enter),
                either(leave, other.leave),
                either(returns, other.returns),
                either(save, other.save),
                either(saved, other.saved),
                either(test, other.test),
                either(versions, other.versions),
                either(sections, other.sections),
                either(definition, other.definition),
                either(servers, other.servers),
                either(settings, other.settings));
    }

    private static <T> T either(T own, T other) {
        return own == null ? other : own;
    }
}
