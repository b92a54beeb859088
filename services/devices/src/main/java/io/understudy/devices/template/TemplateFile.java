package io.understudy.devices.template;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.understudy.devices.intent.FactDifference.Subject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A template as it stands in its file. {@code docs/reference/device-templates.md} explains each
 * key. What is left out is null, or taken from the template named by {@code like}.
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
        SessionRules session,
        List<Requirement> requires,
        List<String> save,
        String saved,
        String test,
        Map<String, String> versions,
        Map<String, Section> sections,
        Definition definition,
        Used used,
        Interfaces interfaces,
        @JsonProperty("built-in") BuiltIn builtIn,
        List<Servers> servers,
        List<Setting> settings) {

    /** The command that raises the level, when the prompt shows a low one. */
    record Enable(String when, String command, String password) {}

    /** The command whose answer shows changes that are not saved. */
    record Unsaved(String ask, String line) {}

    /** The timed way back of the device itself. */
    record Returns(
            String in, String when, RollbackProbe probe, List<String> enter, List<String> keep) {}

    /** A part of the configuration with a view of its own. */
    record Section(
            String line,
            List<String> enter,
            List<String> leave,
            List<String> remove,
            SectionVrf vrf) {}

    /** The VRF of all servers in a section. */
    record SectionVrf(String line, List<String> set, List<String> unset) {}

    /** A step of a {@link ConfigurationQuery}. */
    record Step(String in, String line, String each, boolean absent) {}

    /** How to find the schemes that logins use. */
    record Used(String when, String example, List<List<Step>> by) {}

    /**
     * How to find an interface by its address, and its VRF and address by its name; and the VRF in
     * which any feature reaches a server.
     */
    record Interfaces(
            @JsonProperty("by-address") List<List<Step>> byAddress,
            List<List<Step>> vrf,
            List<List<Step>> address,
            @JsonProperty("to-server") List<List<Step>> toServer,
            String global) {}

    /** The group of all global servers, which has no section. */
    record BuiltIn(String scheme, List<Servers> servers, List<Setting> settings) {}

    /** A global line that an entry of a list depends on. */
    record Host(String line, List<String> add, List<String> remove) {}

    /** One spelling of the entries of a list. */
    record Form(
            String line,
            List<String> add,
            List<String> remove,
            Map<String, String> defaults,
            List<String> with,
            Host host,
            String when) {

        /** Returns whether it has names of servers that are defined elsewhere. */
        boolean isOfNames() {
            return Placeholders.hasGroup(line, "name") && !Placeholders.hasGroup(line, "address");
        }

        static boolean hasSecret(String command) {
            return command.contains("{secret}");
        }
    }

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
            boolean ordered,
            Map<String, String> defaults,
            List<String> with,
            Host host,
            List<Form> also,
            String other,
            List<List<Step>> related,
            List<List<Step>> source,
            @JsonProperty("source-line") Host sourceLine,
            @JsonProperty("by-place") Map<String, List<String>> byPlace) {

        /** Returns its spellings, the main one first. */
        List<Form> forms() {
            List<Form> forms = new ArrayList<>(List.of(formOf(line)));
            forms.addAll(orNone(also));
            return forms;
        }

        /** Returns the main spelling with the given pattern. */
        Form formOf(String pattern) {
            return new Form(pattern, add, remove, defaults, with, host, null);
        }

        boolean hasVrfPerEntry() {
            return add.stream().anyMatch(command -> command.contains("{vrf}"));
        }

        /** Returns the values for our server at an index; the last ones apply to all further. */
        Map<String, String> valuesAt(int index) {
            Map<String, String> values = new HashMap<>();
            if (byPlace != null) {
                byPlace.forEach(
                        (name, all) -> values.put(name, all.get(Math.min(index, all.size() - 1))));
            }
            return values;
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

    boolean isBuiltIn(String scheme) {
        return builtIn != null && builtIn.scheme().equals(scheme);
    }

    /** Returns the lists that apply to a scheme, which may be null. */
    List<Servers> lists(String scheme) {
        if (!isBuiltIn(scheme)) {
            return orNone(servers);
        }
        return Stream.concat(
                        orNone(servers).stream().filter(list -> !list.subject().isOfLogins()),
                        orNone(builtIn.servers()).stream())
                .toList();
    }

    /** Returns the settings that apply to a scheme. */
    List<Setting> settings(String scheme) {
        if (!isBuiltIn(scheme)) {
            return orNone(settings);
        }
        return Stream.concat(
                        orNone(settings).stream().filter(one -> !one.subject().isOfLogins()),
                        orNone(builtIn.settings()).stream())
                .toList();
    }

    Optional<SectionVrf> sectionVrf(Servers list) {
        return Optional.ofNullable(list.section())
                .map(name -> sections.get(name))
                .map(Section::vrf);
    }

    /** Returns a VRF's name, or the empty name if it is the device's for the global table. */
    String vrfName(String printed) {
        return interfaces != null && printed.equals(interfaces.global()) ? "" : printed;
    }

    static <T> List<T> orNone(List<T> list) {
        return list == null ? List.of() : list;
    }

    /** Returns this template with what it leaves out taken from another. */
    TemplateFile over(TemplateFile other) {
        // These two keys describe the other template's lists, and may not fit different ones.
        boolean sameLists = servers == null && sections == null;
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
                either(session, other.session),
                either(requires, other.requires),
                either(save, other.save),
                either(saved, other.saved),
                either(test, other.test),
                either(versions, other.versions),
                either(sections, other.sections),
                either(definition, other.definition),
                either(used, sameLists ? other.used : null),
                either(interfaces, other.interfaces),
                either(builtIn, sameLists ? other.builtIn : null),
                either(servers, other.servers),
                either(settings, other.settings));
    }

    private static <T> T either(T own, T other) {
        return own == null ? other : own;
    }
}
