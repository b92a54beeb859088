package io.understudy.devices.visit;

import io.understudy.devices.intent.HiddenWord;
import io.understudy.devices.push.DeviceAccess;
import io.understudy.devices.push.DeviceKey;
import io.understudy.devices.push.FoundDevice;
import io.understudy.devices.push.PushLimits;
import io.understudy.devices.push.PushTrouble.Cause;
import io.understudy.devices.speak.Agents;
import io.understudy.devices.speak.DeviceShell;
import io.understudy.devices.speak.DeviceTroubleException;
import io.understudy.devices.speak.NetconfSession;
import io.understudy.devices.speak.ShellManner;
import io.understudy.devices.speak.SshDoor;
import io.understudy.devices.template.DeviceTemplate;
import io.understudy.devices.template.DeviceTemplates;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.snmp4j.smi.OID;

/** Asks a device what it is. */
final class FirstVisit {

    private static final OID DESCRIPTION = new OID("1.3.6.1.2.1.1.1.0");
    private static final String SYSTEM = "urn:ietf:params:xml:ns:yang:ietf-system";

    private final DeviceTemplates templates;
    private final PushLimits limits;

    FirstVisit(DeviceTemplates templates, PushLimits limits) {
        this.templates = templates;
        this.limits = limits;
    }

    /** Asks by SNMP. Does not block. */
    CompletableFuture<FoundDevice> ask(Agents agents, DeviceAccess device) {
        return agents.get(device, List.of(DESCRIPTION))
                .thenApply(
                        values -> {
                            String says = values.get(0).getVariable().toString();
                            String version =
                                    templates.all().stream()
                                            .flatMap(one -> one.versionIn(says).stream())
                                            .findFirst()
                                            .orElse("");
                            return found(DeviceAccess.SNMP, version, says);
                        });
    }

    /**
     * Asks by SSH: each command that a template knows, until one of them understands the answer.
     */
    FoundDevice ask(SshDoor door, DeviceAccess device) throws DeviceTroubleException {
        long end = System.nanoTime() + limits.whole().toNanos();
        if (device.kind().equals(DeviceAccess.NETCONF)) {
            try (NetconfSession session = NetconfSession.open(door, device, end)) {
                return found(session.offers(SYSTEM) ? DeviceAccess.NETCONF : "", "", "NETCONF");
            }
        }
        DeviceKey.ShellUser user = (DeviceKey.ShellUser) device.key();
        List<HiddenWord> secrets = List.of(user.password(), user.enablePassword());
        String says = "";
        try (DeviceShell shell = DeviceShell.open(door, device, anyManner(), secrets, end)) {
            for (String command :
                    templates.all().stream()
                            .map(DeviceTemplate::versionCommand)
                            .distinct()
                            .toList()) {
                String answer = shell.requireDecoded(shell.ask(command));
                for (DeviceTemplate template : templates.all()) {
                    Optional<String> version = template.versionIn(answer);
                    if (version.isPresent()) {
                        return found(template.name(), version.get(), answer);
                    }
                }
                Optional<String> product = UnsupportedProducts.nameIn(answer);
                if (product.isPresent()) {
                    throw unsupported(device, product.get());
                }
                says = answer.length() > says.length() ? answer : says;
            }
        }
        return found("", "", says);
    }

    /** Any template's questions may come before the kind is known. */
    private ShellManner anyManner() {
        Map<Pattern, String> answers = new LinkedHashMap<>();
        templates.all().forEach(template -> answers.putAll(template.answers()));
        return ShellManner.unknown(answers);
    }

    private static DeviceTroubleException unsupported(DeviceAccess device, String product) {
        return DeviceTroubleException.of(
                Cause.UNKNOWN_KIND,
                device.name()
                        + " is "
                        + DeviceTroubleException.shorten(product)
                        + ", which no template supports: configure it on the device, or add a"
                        + " template (devices.templates)",
                "kind",
                product);
    }

    private static FoundDevice found(String kind, String version, String says) {
        return new FoundDevice(
                kind, version, DeviceTroubleException.shorten(says), Optional.empty());
    }
}
