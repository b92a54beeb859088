package io.understudy.cli.freeradius;

import io.understudy.cli.freeradius.Findings.Effect;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the modules that a site calls for a login, and reports the unlang that is its own. */
final class VirtualServers {

    /** Modules and policies that the server reproduces, or that do not decide on a login. */
    private static final Pattern STANDARD_CALL =
            Pattern.compile(
                    "preprocess|chap|mschap|digest|realm|suffix|ntdomain|eap|files|sql|sqlcounter|sqlippool|expiration|logintime|pap"
                            + "|detail|linelog|radutmp|attr_filter|ok|noop|remove_reply_message_if_eap|filter_password|filter_inner_identity");

    /** The statements of FreeRADIUS's own sites, without white space and ampersands. */
    private static final Pattern STANDARD_STATEMENT =
            Pattern.compile(
                    "(Post-Auth-Type|Autz-TypeNew-TLS-Connection|if\\(0\\)).*"
                            + "|if\\(session-state:User-Name[^|]*\\|updatereply\\|User-Name!\\*ANY"
                            + "|if\\(EAP-Key-Name[^|]*\\|updatereply\\|EAP-Key-Name:=reply:EAP-Session-Id"
                            + "|update\\|reply:\\+=session-state:"
                            + "|updatecontrol\\|Proxy-To-Realm:=LOCAL"
                            + "|eap(\\|(ok|updated)=return)+");

    private static final Pattern WRAPPER =
            Pattern.compile("Auth-Type|group|redundant|load-balance|redundant-load-balance");

    /** Words by which unlang can change who is admitted. */
    private static final Pattern DECIDES =
            Pattern.compile(
                    "(?i)\\b(reject|userlock|fail|invalid|handled|return|control|request|Response-Packet-Type|do_not_respond)\\b|^update$");

    /** The number of rules in the filter_username that FreeRADIUS ships. */
    private static final int FILTER_RULES = 6;

    private final Findings findings;
    private final Map<String, ConfigNode> modules = new HashMap<>();
    private final Map<String, ConfigNode> policies = new HashMap<>();
    private final List<ConfigNode> called = new ArrayList<>();
    private final Set<String> unlangWords = new HashSet<>();
    private boolean filtersNames;

    VirtualServers(ConfigNode root, Findings findings) {
        this.findings = findings;
        root.sections("modules")
                .flatMap(all -> all.children().stream())
                .forEach(module -> modules.put(module.name(), module));
        root.sections("policy")
                .flatMap(all -> all.children().stream())
                .forEach(policy -> policies.put(policy.kind(), policy));
        root.sections("server")
                .flatMap(
                        server ->
                                Stream.of("authorize", "authenticate", "post-auth")
                                        .flatMap(server::sections))
                .forEach(this::examineSection);
    }

    /** Returns the modules of a type that are called, in the order of their first calls. */
    List<ConfigNode> called(String type) {
        return called.stream().filter(module -> module.kind().equals(type)).toList();
    }

    /** Returns whether a module of one type is called before any of another. */
    boolean callsBefore(String type, String other) {
        List<String> types = called.stream().map(ConfigNode::kind).toList();
        return types.contains(type) && types.indexOf(type) < types.indexOf(other);
    }

    /** Returns whether the standard {@code filter_username} is called. */
    boolean filtersNames() {
        return filtersNames;
    }

    /** Returns whether the site's own unlang reads an attribute of the control list. */
    boolean reads(String attribute) {
        return unlangWords.contains("control:" + attribute.toLowerCase(Locale.ROOT));
    }

    /** Returns whether unlang names an attribute of the request. */
    boolean mentions(String attribute) {
        String name = attribute.toLowerCase(Locale.ROOT);
        return unlangWords.stream().anyMatch(word -> word.matches("(request:)?" + name + ":?"));
    }

    private void examineSection(ConfigNode section) {
        if (section.text().contains("{")) {
            report(section);
        }
        section.children().forEach(this::examine);
    }

    private void examine(ConfigNode statement) {
        String name =
                statement
                        .kind()
                        .replaceFirst("^-", "")
                        .replaceFirst("\\.(authorize|post-auth)$", "");
        Optional<ConfigNode> module = Optional.ofNullable(modules.get(name));
        module.filter(one -> !called.contains(one)).ifPresent(called::add);
        boolean bare = statement.children().isEmpty() && statement.text().equals(statement.kind());
        String flat =
                String.join("|", statement.all().map(ConfigNode::text).toList())
                        .replaceAll("[\\s&]", "");
        if (WRAPPER.matcher(name).matches()) {
            examineSection(statement);
        } else if (bare && name.equals("filter_username") && isStandardFilter()) {
            filtersNames = true;
        } else if (!(bare && isStandardCall(statement, module))
                && !STANDARD_STATEMENT.matcher(flat).matches()) {
            report(statement);
        }
    }

    /** A call with "-" is skipped if the module is not enabled; the stock exec has no program. */
    private static boolean isStandardCall(ConfigNode call, Optional<ConfigNode> module) {
        if (module.isEmpty()) {
            return call.text().startsWith("-") || STANDARD_CALL.matcher(call.text()).matches();
        }
        return STANDARD_CALL.matcher(module.get().kind()).matches()
                || call.text().matches("ok|noop")
                || (module.get().kind().equals("exec")
                        && module.get().setting("program").isEmpty());
    }

    private boolean isStandardFilter() {
        ConfigNode filter = policies.get("filter_username");
        return filter != null
                && filter.all().filter(line -> line.text().equals("reject")).count()
                        == FILTER_RULES;
    }

    /** Follows the policies that a statement calls. Any other module may decide on a login. */
    private void report(ConfigNode statement) {
        boolean decides = false;
        Set<String> followed = new HashSet<>();
        Deque<ConfigNode> lines = new ArrayDeque<>(statement.all().toList());
        while (!lines.isEmpty()) {
            ConfigNode line = lines.pop();
            String name = line.kind().replaceFirst("^-", "");
            ConfigNode module = modules.get(name.split("\\.", 2)[0]);
            decides |=
                    DECIDES.matcher(line.text()).find()
                            || (module != null && !module.kind().matches("detail|linelog|always"));
            if (module != null && !called.contains(module)) {
                called.add(module);
            }
            unlangWords.addAll(
                    List.of(
                            line.text()
                                    .toLowerCase(Locale.ROOT)
                                    .replace("check:", "control:")
                                    .split("[^\\w:-]+|:-", -1)));
            if (policies.containsKey(name) && followed.add(name)) {
                policies.get(name).all().forEach(lines::add);
            }
        }
        findings.add(
                decides ? Effect.WIDER : Effect.GAIN,
                statement.source(),
                statement.kind(),
                decides ? "unlang-decides" : "unlang");
    }
}
