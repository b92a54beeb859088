package io.understudy.cli.freeradius;

import io.understudy.aaa.policy.RuleSupport;
import io.understudy.cli.Console;
import io.understudy.cli.freeradius.Findings.Effect;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The restrictions in a site's configuration directory. Reading it reports those that are lost. */
final class SiteConfiguration {

    /** Stands in if the directory is not known. */
    static final SiteConfiguration UNKNOWN = new SiteConfiguration(Optional.empty());

    /** The user names that FreeRADIUS's {@code filter_username} rejects. */
    static final Pattern FILTERED_NAME = Pattern.compile(" |@.*@|[.][.]|@[^.]*$|[.]$|@[.]");

    private static final String SPECIAL_REALM = "LOCAL|NULL|DEFAULT";
    private static final String BY_USER =
            "selectid,username,attribute,value,opfrom%swhereusername='%%{sql-user-name}'orderbyid";
    private static final String BY_GROUP =
            "selectid,groupname,attribute,value,opfrom%swheregroupname='%%{sql-group}'orderbyid";

    /** The standard values of the sql module's settings, in lower case and without spaces. */
    private static final Map<String, Set<String>> SQL_SETTINGS =
            Map.of(
                    "authorize_check_query", Set.of(BY_USER.formatted("radcheck")),
                    "authorize_reply_query", Set.of(BY_USER.formatted("radreply")),
                    "authorize_group_check_query", Set.of(BY_GROUP.formatted("radgroupcheck")),
                    "authorize_group_reply_query", Set.of(BY_GROUP.formatted("radgroupreply")),
                    "group_membership_query",
                            Set.of(
                                    "selectgroupnamefromradusergroupwhereusername='%{sql-user-name}'orderbypriority"),
                    "sql_user_name",
                            Set.of(
                                    "%{user-name}",
                                    "%{%{stripped-user-name}:-%{user-name}}",
                                    "%{%{stripped-user-name}:-%{%{user-name}:-default}}"),
                    "read_groups", Set.of("", "yes"),
                    "read_profiles", Set.of("", "yes"));

    private final Optional<VirtualServers> servers;
    private final SqlCounters counters = new SqlCounters();
    private final List<UsersEntry> huntgroups = new ArrayList<>();
    private final List<String> localRealms = new ArrayList<>();
    private Optional<ConfigNode> defaultProfile = Optional.empty();

    private boolean readsClients;

    private SiteConfiguration(Optional<VirtualServers> servers) {
        this.servers = servers;
    }

    /** Reads a directory, given which sources are imported. */
    static SiteConfiguration read(
            Console console,
            Findings findings,
            Path directory,
            boolean withUsers,
            boolean withDatabase) {
        ConfigNode root = ConfigNode.read(console, directory);
        VirtualServers servers = new VirtualServers(root, findings);
        SiteConfiguration site = new SiteConfiguration(Optional.of(servers));
        site.counters.read(servers.called("sqlcounter"), findings);
        servers.called("preprocess")
                .forEach(module -> site.readPreprocess(module, console, findings));
        root.sections("realm").forEach(realm -> site.readRealm(realm, findings));
        if (withDatabase) {
            servers.called("sql").forEach(module -> site.readSql(module, findings));
        }
        if (withUsers) {
            servers.called("files").forEach(module -> readFiles(module, findings));
        }
        if (withUsers && withDatabase && servers.callsBefore("sql", "files")) {
            findings.add(Effect.WIDER, root.source(), "sql, files", "sql-first");
        }
        if (withUsers || withDatabase) {
            reportModules(root, servers, findings, Map.of("files", withUsers, "sql", withDatabase));
        }
        return site;
    }

    private static void reportModules(
            ConfigNode root,
            VirtualServers servers,
            Findings findings,
            Map<String, Boolean> imported) {
        for (String type : List.of("chap", "mschap", "files", "sql")) {
            List<ConfigNode> called = servers.called(type);
            if (called.isEmpty() && imported.getOrDefault(type, true)) {
                findings.add(Effect.GAIN, root.source(), type, "not-called");
            } else if (!called.isEmpty() && !imported.getOrDefault(type, true)) {
                findings.add(Effect.REVIEW, called.get(0).source(), type, "other-source");
            } else if (called.size() > 1 && imported.containsKey(type)) {
                findings.add(
                        Effect.WIDER,
                        called.get(1).source(),
                        called.get(1).name(),
                        "unlang-decides");
            }
        }
    }

    private void readPreprocess(ConfigNode module, Console console, Findings findings) {
        if (!module.get("huntgroups").isEmpty()) {
            huntgroups.addAll(UsersEntry.parse(console, Path.of(module.get("huntgroups"))));
        }
        if (!module.get("hints").isEmpty()) {
            for (UsersEntry hint : UsersEntry.parse(console, Path.of(module.get("hints")))) {
                if (hint.checks().stream()
                        .noneMatch(
                                item ->
                                        item.is("Suffix")
                                                && item.value().matches("\\.(ppp|c?slip)"))) {
                    findings.add(Effect.WIDER, hint.source(), hint.name(), "hint");
                }
            }
        }
    }

    private void readRealm(ConfigNode realm, Findings findings) {
        String home = realm.get("auth_pool") + realm.get("pool") + realm.get("authhost");
        if (!home.matches("(LOCAL)?")) {
            findings.add(Effect.REVIEW, realm.source(), realm.name(), "proxied-realm");
        } else if (!realm.name().matches(SPECIAL_REALM)) {
            localRealms.add(realm.name());
        }
    }

    private void readSql(ConfigNode module, Findings findings) {
        for (String key : SQL_SETTINGS.keySet().stream().sorted().toList()) {
            if (!SQL_SETTINGS
                    .get(key)
                    .contains(module.get(key).toLowerCase(Locale.ROOT).replaceAll("[\\s;]", ""))) {
                findings.add(
                        Effect.WIDER, module.setting(key).orElse(module).source(), key, "query");
            }
        }
        readsClients |= module.get("read_clients").matches("yes|true");
        defaultProfile =
                module.setting("default_user_profile").filter(line -> !line.value().isEmpty());
    }

    private static void readFiles(ConfigNode module, Findings findings) {
        if (!module.get("key")
                .matches("|%\\{User-Name}|%\\{%\\{Stripped-User-Name}:-%\\{User-Name}}")) {
            findings.add(Effect.WIDER, module.source(), "key", "query");
        }
    }

    boolean isKnown() {
        return servers.isPresent();
    }

    /** Returns whether a counter or unlang that is not carried over reads a check attribute. */
    boolean enforces(String attribute) {
        return counters.blocks(attribute)
                || (!attribute.matches("(?i).*-Password|Auth-Type")
                        && !RuleSupport.isControl(attribute)
                        && servers.filter(all -> all.reads(attribute)).isPresent());
    }

    /** Returns a check item of one of the site's counters as a quota, and any other as it is. */
    SourceRule asQuota(SourceRule item) {
        return counters.asQuota(item);
    }

    /** Returns whether unlang may set a request's huntgroup, as from a table radhuntgroup. */
    boolean computesHuntgroups() {
        return servers.filter(all -> all.mentions(RuleSupport.DEVICE_GROUP)).isPresent();
    }

    /** Returns whether FreeRADIUS is known not to answer the clients of the table nas. */
    boolean ignoresClientTable() {
        return isKnown() && !readsClients;
    }

    boolean filtersNames() {
        return servers.filter(VirtualServers::filtersNames).isPresent();
    }

    /** Returns the entries of the {@code huntgroups} file. */
    List<UsersEntry> huntgroups() {
        return huntgroups;
    }

    boolean mayBeLocalRealm(String name) {
        return isKnown() ? localRealms.contains(name) : !name.matches(SPECIAL_REALM);
    }

    List<String> localRealms() {
        return localRealms;
    }

    /** Returns the line that sets {@code default_user_profile}. */
    Optional<ConfigNode> defaultProfile() {
        return defaultProfile;
    }
}
