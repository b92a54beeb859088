package io.understudy.devices.template;

import io.understudy.devices.intent.DeviceIntent;
import io.understudy.devices.intent.FactDifference.Subject;
import io.understudy.devices.intent.HiddenWord;
import io.understudy.devices.intent.LoginIntent;
import io.understudy.devices.intent.LoginTimers;
import io.understudy.devices.intent.TrapIntent;
import io.understudy.devices.intent.TrapIntent.TrapVersion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/**
 * The first look at a template, before any device is told what it says. A mistake in it is named
 * with the key where it stands.
 */
final class TemplateCheck {

    private static final Pattern LEFT = Pattern.compile("\\{([a-z]+)\\}");

    /** Any values will do: what counts is that each has its place. */
    private static final DeviceIntent SAMPLE =
            new DeviceIntent(
                    Optional.of(
                            new TrapIntent(
                                    List.of("192.0.2.1"),
                                    TrapIntent.USUAL_PORT,
                                    TrapVersion.V2C,
                                    new HiddenWord("sample"))),
                    Optional.of(
                            new LoginIntent(
                                    List.of("192.0.2.1"),
                                    LoginIntent.USUAL_LOGIN_PORT,
                                    LoginIntent.USUAL_ACCOUNTING_PORT,
                                    new HiddenWord("sample"),
                                    "sample",
                                    LoginTimers.USUAL)));

    private final String name;
    private final TemplateFile file;

    private TemplateCheck(String name, TemplateFile file) {
        this.name = name;
        this.file = file;
    }

    /**
     * Returns the template.
     *
     * @throws IOException if it cannot be used, naming the key and what is wrong with it
     */
    static DeviceTemplate check(String name, TemplateFile file) throws IOException {
        return new TemplateCheck(name, file).check();
    }

    private DeviceTemplate check() throws IOException {
        need("title", file.title());
        need("ask", file.ask());
        need("knows", file.knows());
        need("prompt", file.prompt());
        need("read", file.read());
        needGroup("knows", file.knows(), "version");
        checkLists(file.servers(), file.settings());
        if (file.builtIn() != null) {
            need("built-in: scheme", file.builtIn().scheme());
            checkLists(file.builtIn().servers(), file.builtIn().settings());
        }
        checkQueries();
        if (file.session() != null && file.session().twoStage().isPresent()) {
            need("returns", file.returns());
        }
        try {
            DeviceTemplate template = new DeviceTemplate(name, file);
            template.refusals();
            template.denials();
            template.answers();
            template.noise();
            Pattern.compile(template.prompt().replace("{name}", "x"));
            checkLines(template);
            return template;
        } catch (PatternSyntaxException e) {
            throw wrong("a pattern", "cannot be read: " + e.getMessage());
        }
    }

    private void checkLists(List<TemplateFile.Servers> lists, List<TemplateFile.Setting> settings)
            throws IOException {
        for (TemplateFile.Servers list : orNone(lists)) {
            checkServers(list);
        }
        for (TemplateFile.Setting setting : orNone(settings)) {
            checkSetting(setting);
        }
    }

    private void checkServers(TemplateFile.Servers list) throws IOException {
        need("servers: subject", list.subject());
        String where = "servers, " + list.subject();
        for (TemplateFile.Form form : list.forms()) {
            checkForm(where, form);
        }
        if (list.first() != null) {
            need(where + ": keep", list.keep());
            need(where + ": remove-first", list.removeFirst());
        }
        if (list.other() != null) {
            needGroup(where + ": other", list.other(), "address");
        }
        if (list.byPlace() != null
                && list.byPlace().values().stream().anyMatch(one -> orNone(one).isEmpty())) {
            throw wrong(where + ": by-place", "has an empty list");
        }
        checkChains(where + ": source", list.source(), null);
        checkChains(where + ": related", list.related(), "vrf");
        if (list.sourceLine() != null) {
            checkHost(where + ": source-line", list.sourceLine(), "source");
        }
        checkSection(where, list.section());
        Optional<TemplateFile.SectionVrf> vrf = file.sectionVrf(list);
        if (vrf.isPresent()) {
            String key = "sections, " + list.section() + ": vrf";
            need(key + ": line", vrf.get().line());
            needGroup(key + ": line", vrf.get().line(), "vrf");
            if (!list.hasVrfPerEntry()) {
                need(key + ": set", vrf.get().set());
                need(key + ": unset", vrf.get().unset());
            }
        }
    }

    private void checkForm(String where, TemplateFile.Form form) throws IOException {
        need(where + ": line", form.line());
        need(where + ": add", form.add());
        need(where + ": remove", form.remove());
        if (!form.isOfNames()) {
            needGroup(where + ": line", form.line(), "address");
        } else if (file.definition() == null) {
            throw wrong(where + ": line", "has names, and there is no definition for them");
        }
        if (form.host() != null) {
            checkHost(where + ": host", form.host(), "address");
        }
        for (String pattern : orNone(form.with())) {
            checkPattern(where + ": with", pattern);
        }
        checkPattern(where + ": when", form.when());
    }

    private void checkHost(String where, TemplateFile.Host host, String group) throws IOException {
        need(where + ": line", host.line());
        need(where + ": add", host.add());
        need(where + ": remove", host.remove());
        needGroup(where + ": line", host.line(), group);
        checkPattern(where + ": line", host.line());
    }

    private void checkQueries() throws IOException {
        if (file.used() != null) {
            need("used: by", file.used().by());
            need("used: example", file.used().example());
            checkPattern("used: when", file.used().when());
            checkChains("used: by", file.used().by(), null);
        }
        if (file.interfaces() != null) {
            checkChains("interfaces: by-address", file.interfaces().byAddress(), "interface");
            checkChains("interfaces: vrf", file.interfaces().vrf(), "vrf");
            checkChains("interfaces: address", file.interfaces().address(), "address");
            checkChains("interfaces: to-server", file.interfaces().toServer(), "vrf");
        }
        if (file.returns() != null) {
            checkPattern("returns: in", file.returns().in());
            checkPattern("returns: when", file.returns().when());
            RollbackProbe probe = file.returns().probe();
            if (probe != null) {
                need("returns: probe: ask", probe.ask());
                need("returns: probe: unknown", probe.unknown());
                checkPattern("returns: probe: unknown", probe.unknown());
            }
        }
    }

    /**
     * @param result the group that each chain must have; null for none
     */
    private void checkChains(String key, List<List<TemplateFile.Step>> chains, String result)
            throws IOException {
        for (List<TemplateFile.Step> chain : orNone(chains)) {
            Set<String> defined = new HashSet<>(givenTo(key));
            for (TemplateFile.Step step : chain) {
                need(key + ": line", step.line());
                for (String pattern :
                        Stream.of(step.in(), step.line(), step.each())
                                .filter(Objects::nonNull)
                                .toList()) {
                    checkPattern(key, pattern);
                    checkValues(key, pattern, defined);
                    defined.addAll(Placeholders.groupNames(pattern));
                }
            }
            if (result != null && !defined.contains(result)) {
                throw wrong(key, "needs a group (?<" + result + ">...)");
            }
        }
    }

    private static Set<String> givenTo(String key) {
        if (key.endsWith("source")) {
            return Set.of("scheme", "vrf", "server");
        }
        if (key.endsWith("related") || key.endsWith("to-server")) {
            return Set.of("address");
        }
        return key.startsWith("used")
                ? Set.of()
                : Set.of(key.endsWith("by-address") ? "address" : "interface");
    }

    private void checkValues(String key, String pattern, Set<String> defined) throws IOException {
        Matcher place = LEFT.matcher(pattern);
        while (place.find()) {
            if (!defined.contains(place.group(1))) {
                throw wrong(key, "has " + place.group() + ", which has no value there");
            }
        }
    }

    /** Compiles a pattern that only some configurations would make the template use. */
    private void checkPattern(String key, String pattern) throws IOException {
        if (pattern == null) {
            return;
        }
        Map<String, String> values = new HashMap<>();
        LEFT.matcher(pattern).results().forEach(place -> values.put(place.group(1), "x"));
        try {
            Placeholders.pattern(pattern, values);
        } catch (PatternSyntaxException e) {
            throw wrong(key, "cannot be read: " + e.getMessage());
        }
    }

    private void checkSetting(TemplateFile.Setting setting) throws IOException {
        need("settings: subject", setting.subject());
        String where = "settings, " + setting.subject();
        need(where + ": line", setting.line());
        need(where + ": set", setting.set());
        need(where + ": unset", setting.unset());
        if (setting.subject() != Subject.SECRET) {
            need(where + ": usual", setting.usual());
            need(where + ": wanted", setting.wanted());
            needGroup(where + ": line", setting.line(), "value");
        }
        checkSection(where, setting.section());
    }

    private void checkSection(String where, String section) throws IOException {
        if (section != null && (file.sections() == null || !file.sections().containsKey(section))) {
            throw wrong(where, "names the section '" + section + "', which is not there");
        }
    }

    /** Plans a push to a device that has nothing yet, and looks at each line. */
    private void checkLines(DeviceTemplate template) throws IOException {
        List<String> lines = new ArrayList<>(template.quietCommands());
        lines.addAll(template.enter());
        lines.addAll(template.leave());
        lines.addAll(template.save());
        template.changes(SAMPLE, new ConfigurationText(""), true)
                .forEach(
                        change -> {
                            lines.addAll(ConfigurationBlock.join(List.of(change.told())));
                            lines.addAll(ConfigurationBlock.join(List.of(change.back())));
                        });
        lines.addAll(otherCommands());
        Map<String, String> login =
                Map.of(
                        "user",
                        "u",
                        "password",
                        "p",
                        "scheme",
                        "s",
                        "address",
                        "a",
                        "port",
                        "1",
                        "vrf",
                        "v");
        template.testLogin(login).ifPresent(lines::add);
        for (String line : lines) {
            Matcher left = LEFT.matcher(line);
            if (left.find()) {
                throw wrong("'" + line + "'", "has " + left.group() + ", which has no value there");
            }
            if (line.chars().anyMatch(Character::isISOControl)) {
                throw wrong("'" + line.strip() + "'", "has a line end: write two commands");
            }
        }
    }

    /** Fills the commands of further spellings and built-in groups, which that plan leaves out. */
    private List<String> otherCommands() {
        List<TemplateFile.Servers> lists = new ArrayList<>(orNone(file.servers()));
        if (file.builtIn() != null) {
            lists.addAll(orNone(file.builtIn().servers()));
        }
        List<String> lines = new ArrayList<>();
        for (TemplateFile.Servers list : lists) {
            Map<String, String> values =
                    new IntentValues(SAMPLE, file.versions()).with("192.0.2.1", 1);
            values.putAll(Map.of("vrf", "v", "name", "n", "source", "s"));
            values.putAll(list.valuesAt(0));
            if (list.sourceLine() != null) {
                lines.addAll(Placeholders.fill(list.sourceLine().add(), values));
                lines.addAll(Placeholders.fill(list.sourceLine().remove(), values));
            }
            for (TemplateFile.Form form : list.forms()) {
                lines.addAll(Placeholders.fill(form.add(), values));
                lines.addAll(Placeholders.fill(form.remove(), values));
                if (form.host() != null) {
                    lines.addAll(Placeholders.fill(form.host().add(), values));
                    lines.addAll(Placeholders.fill(form.host().remove(), values));
                }
            }
        }
        return lines;
    }

    private void need(String key, Object value) throws IOException {
        if (value == null) {
            throw wrong(key, "is missing");
        }
    }

    private void needGroup(String key, String pattern, String group) throws IOException {
        if (!pattern.contains("(?<" + group + ">")) {
            throw wrong(key, "needs a group (?<" + group + ">...)");
        }
    }

    private IOException wrong(String key, String what) {
        return new IOException("template " + name + ": " + key + " " + what);
    }

    private static <T> List<T> orNone(List<T> list) {
        return list == null ? List.of() : list;
    }
}
