package io.understudy.devices.template;

import static io.understudy.devices.template.Placeholders.fill;

import io.understudy.devices.intent.DeviceIntent;
import io.understudy.devices.intent.FactDifference;
import io.understudy.devices.intent.FactDifference.Subject;
import io.understudy.devices.intent.HiddenWord;
import io.understudy.devices.intent.LoginIntent;
import io.understudy.devices.push.PushTrouble;
import io.understudy.devices.push.PushTrouble.Cause;
import io.understudy.devices.template.TemplateFile.Servers;
import io.understudy.devices.template.TemplateFile.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/** Plans the changes that one device needs: first its lists of servers, then single settings. */
final class TemplatePlan {

    private final TemplateFile file;
    private final DeviceIntent intent;
    private final ConfigurationText configuration;
    private final boolean secretsAreWrong;
    private final String scheme;
    private final IntentValues values;
    private final KnownServers known;
    private final ChangeList changes;
    private final List<PushTrouble> obstacles = new ArrayList<>();

    TemplatePlan(
            TemplateFile file,
            DeviceIntent intent,
            ConfigurationText configuration,
            boolean secretsAreWrong) {
        this.file = file;
        this.intent = intent;
        this.configuration = configuration;
        this.secretsAreWrong = secretsAreWrong;
        scheme = intent.logins().map(LoginIntent::scheme).orElse("");
        values = new IntentValues(intent, file.versions());
        known = new KnownServers(file, configuration, values.all());
        changes = new ChangeList(file, known, values.all());
    }

    DevicePlan plan(String deviceAddress) {
        SchemeUse use = new SchemeUse(file, configuration);
        List<WantedList> lists = WantedList.of(file, intent);
        boolean exists =
                lists.stream()
                        .map(one -> one.list().section())
                        .filter(Objects::nonNull)
                        .allMatch(known::hasSection);
        checkNotEmpty();
        intent.logins().flatMap(logins -> use.check(scheme, exists)).ifPresent(obstacles::add);
        checkTrapVersion();
        ServerRouting routing =
                new ServerRouting(
                        file,
                        known,
                        new ConfigurationQuery(configuration),
                        lists,
                        scheme,
                        deviceAddress);
        ServerDefinitions definitions = new ServerDefinitions(file, known, changes);
        for (WantedList wanted : lists) {
            String vrf = routing.vrfOf(wanted);
            setSectionVrf(wanted, vrf);
            ServerListPlan plan =
                    new ServerListPlan(
                            wanted,
                            vrf,
                            routing.entrySource(wanted),
                            values,
                            known,
                            definitions,
                            changes);
            boolean builtIn = wanted.list().subject().isOfLogins() && file.isBuiltIn(scheme);
            if (builtIn) {
                plan.foreignFirst().map(this::orderFixed).ifPresent(obstacles::add);
            }
            plan.plan(secretsAreWrong && wanted.list().subject().isOfLogins(), builtIn);
        }
        file.settings(scheme).forEach(this::compare);
        for (Requirement one : TemplateFile.orNone(file.requires())) {
            one.check(intent, configuration, values.all(), changes.all()).ifPresent(obstacles::add);
        }
        return new DevicePlan(
                changes.all(),
                obstacles.stream().findFirst(),
                use.isKnown(),
                routing.loginVrf().orElse(""),
                routing.loginSource(),
                routing.warnings());
    }

    private void checkNotEmpty() {
        if (configuration.lines().stream().allMatch(String::isBlank)) {
            obstacles.add(
                    new PushTrouble(
                            Cause.BAD_ANSWER,
                            Map.of("command", file.read(), "why", "empty"),
                            "The device printed nothing for '"
                                    + file.read()
                                    + "'. Give its user the right to read the whole configuration."));
        }
    }

    private void checkTrapVersion() {
        intent.traps()
                .map(traps -> traps.version().name())
                .filter(version -> file.versions() != null && !file.versions().containsKey(version))
                .map(
                        version ->
                                new PushTrouble(
                                        Cause.NOT_POSSIBLE,
                                        Map.of("what", "SNMP " + version),
                                        "The template for %s cannot configure SNMP %s traps."
                                                        .formatted(file.title(), version)
                                                + " Choose another version in the group."))
                .ifPresent(obstacles::add);
    }

    private PushTrouble orderFixed(String first) {
        return new PushTrouble(
                Cause.ORDER_FIXED,
                Map.of("scheme", scheme, "first", first),
                "The built-in group \"%s\" asks %s first and cannot be reordered safely."
                                .formatted(scheme, first)
                        + " Use a named server group on the device, or remove that server.");
    }

    /** Puts an empty section into a VRF, where the device has no VRF per server. */
    private void setSectionVrf(WantedList wanted, String vrf) {
        Servers list = wanted.list();
        if (wanted.isOf(Subject.ACCOUNTING_SERVER)
                || list.hasVrfPerEntry()
                || vrf.equals(known.sectionVrf(list))) {
            return;
        }
        TemplateFile.SectionVrf commands = file.sectionVrf(list).orElseThrow();
        Map<String, String> all = with("vrf", vrf);
        changes.add(
                new FactDifference(Subject.VRF, list.subject().isOfLogins() ? scheme : "", "", vrf),
                list.section(),
                fill(commands.set(), all),
                fill(commands.unset(), all));
    }

    private void compare(Setting setting) {
        boolean ofTraps = setting.subject() == Subject.TRAPS;
        if (ofTraps ? intent.traps().isEmpty() : intent.logins().isEmpty()) {
            return;
        }
        if (setting.subject() == Subject.SECRET) {
            compareSecret(setting);
            return;
        }
        Optional<String> found =
                known.lines(setting.section(), Pattern.compile(setting.line()))
                        .map(one -> one.group("value"))
                        .findFirst();
        String now = found.orElse(setting.usual());
        String wanted = fill(setting.wanted(), values.all());
        if (now.equals(wanted)) {
            return;
        }
        changes.add(
                new FactDifference(setting.subject(), ofTraps ? "" : scheme, now, wanted),
                setting.section(),
                fill(setting.set(), withValue(wanted)),
                found.isPresent()
                        ? fill(setting.set(), withValue(found.get()))
                        : fill(setting.unset(), withValue(wanted)));
    }

    private Map<String, String> withValue(String value) {
        return with("value", value);
    }

    private Map<String, String> with(String name, String value) {
        Map<String, String> all = values.all();
        all.put(name, value);
        return all;
    }

    /** One secret for a whole section: it is set if there is none, or if it was proven wrong. */
    private void compareSecret(Setting setting) {
        List<String> before =
                known.lines(setting.section(), Pattern.compile(setting.line()))
                        .map(one -> one.group().strip())
                        .toList();
        if (before.isEmpty() || secretsAreWrong) {
            changes.add(
                    new FactDifference(
                            Subject.SECRET,
                            scheme,
                            before.isEmpty() ? "" : HiddenWord.SHOWN,
                            HiddenWord.SHOWN),
                    setting.section(),
                    fill(setting.set(), values.all()),
                    before.isEmpty() ? fill(setting.unset(), values.all()) : before);
        }
    }
}
