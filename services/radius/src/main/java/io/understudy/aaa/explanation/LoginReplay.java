package io.understudy.aaa.explanation;

import io.understudy.aaa.login.DirectoryUsers;
import io.understudy.aaa.login.LoginReasons;
import io.understudy.aaa.login.Logins;
import io.understudy.aaa.packet.AddressRange;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.policy.Policy;
import io.understudy.aaa.policy.RuleRequest;
import io.understudy.aaa.policy.RuleTrace;
import io.understudy.aaa.policy.Ruling;
import io.understudy.aaa.view.ReplayOutcome;
import io.understudy.aaa.view.ReplayRequest;
import io.understudy.part.control.ServiceException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Evaluates a logged login with the current rules, as of its own time and without a password. */
public final class LoginReplay {

    private LoginReplay() {}

    /** Returns the outcome. This asks the directory for the groups of a directory user. */
    public static ReplayOutcome run(ReplayRequest login, Policy policy, Logins logins)
            throws ServiceException {
        RuleTrace trace = new RuleTrace();
        Policy traced = policy.traced(trace);
        Packet request = packet(login);
        Instant at = Instant.parse(login.at());
        Optional<DirectoryUsers> directory = logins.directoryOf(request, policy);
        Optional<Ruling> ruling =
                directory.isPresent()
                        ? directory.get().ruleOn(request, traced, at).join()
                        : Optional.of(traced.ruleOn(login.user(), request, at));
        if (ruling.isEmpty()) {
            throw new ServiceException(ServiceException.Kind.PART_SILENT, "aaa-no-directory");
        }
        Optional<Ruling.Refusal> refusal = ruling.get().refusal();
        String rule = refusal.map(Ruling.Refusal::rule).orElse("");
        return new ReplayOutcome(
                Evaluations.of(Optional.of(request), trace.steps(), rule),
                refusal.map(one -> LoginReasons.read(one.why(), false)).orElse(null),
                rule);
    }

    private static Packet packet(ReplayRequest login) {
        List<Attribute> attributes = new ArrayList<>();
        attributes.add(
                Attribute.of(Attribute.USER_NAME, login.user().getBytes(StandardCharsets.UTF_8)));
        for (String text : login.attributes().isEmpty() ? logged(login) : login.attributes()) {
            parse(text).ifPresent(attributes::add);
        }
        credential(login.method()).ifPresent(attributes::add);
        Packet packet = new Packet(Packet.ACCESS_REQUEST, 0, new byte[20], attributes);
        if (login.method().matches(".*(EAP|TLS).*")) {
            packet = RuleRequest.withinEap(packet);
        }
        try {
            return RuleRequest.withSource(
                    packet, InetAddress.getByAddress(AddressRange.address(login.address())));
        } catch (UnknownHostException noAddressInTheLog) {
            return packet;
        }
    }

    /** Returns the attributes that follow from the columns of the log. */
    private static List<String> logged(ReplayRequest login) {
        List<String> known = new ArrayList<>();
        known.add("Calling-Station-Id = " + login.station());
        boolean tacacs = login.method().startsWith("TACACS+");
        boolean number = !tacacs && login.port().matches("\\d{1,9}");
        known.add((number ? "NAS-Port = " : "NAS-Port-Id = ") + login.port());
        if (tacacs) {
            known.addAll(List.of("NAS-Port-Type = Virtual", "Service-Type = NAS-Prompt-User"));
        }
        return known;
    }

    private static Optional<Attribute> parse(String text) {
        String[] sides = text.split(" = ", 2);
        try {
            return sides.length < 2 || sides[1].isEmpty()
                    ? Optional.empty()
                    : Optional.of(Dictionary.parse(sides[0], sides[1]));
        } catch (IllegalArgumentException noLongerInTheDictionary) {
            return Optional.empty();
        }
    }

    /** A rule on {@code Auth-Type} looks at which credential the request has. */
    private static Optional<Attribute> credential(String method) {
        if (method.contains("MS-CHAP") || method.contains("MSCHAP")) {
            return Optional.of(
                    new Attribute(Attribute.MICROSOFT, Attribute.MS_CHAP_CHALLENGE, new byte[0]));
        }
        return method.endsWith("CHAP")
                ? Optional.of(Attribute.of(Attribute.CHAP_PASSWORD, new byte[0]))
                : Optional.empty();
    }
}
