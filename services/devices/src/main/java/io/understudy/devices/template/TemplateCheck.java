package io.understudy.devices.template;

import io.understudy.devices.intent.DeviceIntent;
import io.understudy.devices.intent.HiddenWord;
import io.understudy.devices.intent.LoginIntent;
import io.understudy.devices.intent.LoginTimers;
import io.understudy.devices.intent.TrapIntent;
import io.understudy.devices.intent.TrapIntent.TrapVersion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * The first look at a template, before any device is told what it says. A mistake in it is named
 * with the key where it stands.
 */
final class TemplateCheck {

    private static final Pattern LEFT = Pattern.compile("\\{[a-z]+\\}");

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
        for (TemplateFile.Servers list : orNone(file.servers())) {
            checkServers(list);
        }
        for (TemplateFile.Setting setting : orNone(file.settings())) {
            checkSetting(setting);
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

    private void checkServers(TemplateFile.Servers list) throws IOException {
        need("servers: subject", list.subject());
        String where = "servers, " + list.subject();
        need(where + ": line", list.line());
        need(where + ": add", list.add());
        need(where + ": remove", list.remove());
        if (list.first() != null) {
            need(where + ": keep", list.keep());
            need(where + ": remove-first", list.removeFirst());
        }
        if (!list.isOfNames()) {
            needGroup(where + ": line", list.line(), "address");
        } else if (file.definition() == null) {
            throw wrong(where + ": line", "has names, and there is no definition for them");
        }
        checkSection(where, list.section());
    }

    private void checkSetting(TemplateFile.Setting setting) throws IOException {
        need("settings: subject", setting.subject());
        String where = "settings, " + setting.subject();
        need(where + ": line", setting.line());
        need(where + ": usual", setting.usual());
        need(where + ": wanted", setting.wanted());
        need(where + ": set", setting.set());
        need(where + ": unset", setting.unset());
        needGroup(where + ": line", setting.line(), "value");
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
        Map<String, String> login =
                Map.of("user", "u", "password", "p", "scheme", "s", "address", "a", "port", "1");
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
