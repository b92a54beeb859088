package io.understudy.aaa.tacacs;

import io.understudy.aaa.login.DirectoryUsers;
import io.understudy.aaa.login.LoginVerdict;
import io.understudy.aaa.login.Logins;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.packet.MalformedPacketException;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.packet.RadiusRequests;
import io.understudy.aaa.policy.CommandRule;
import io.understudy.aaa.policy.Policy;
import io.understudy.aaa.policy.RuleRequest;
import io.understudy.aaa.policy.RuleTrace;
import io.understudy.aaa.policy.Ruling;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Says who may administer devices, and how. The rules are those of logins by RADIUS; they see a
 * request with {@code Service-Type} NAS-Prompt-User and {@code NAS-Port-Type} Virtual.
 */
final class Administrators {

    private static final int LONGEST = 253;

    /** Devices wait for five seconds. */
    private static final long PATIENCE_SECONDS = 4;

    private final Supplier<Optional<Policy>> policies;
    private final Logins logins;
    private final ExecutorService slow;
    private final Clock clock;

    /**
     * @param slow checks passwords that take long; refuses when it has enough to do
     */
    Administrators(
            Supplier<Optional<Policy>> policies, Logins logins, ExecutorService slow, Clock clock) {
        this.policies = policies;
        this.logins = logins;
        this.slow = slow;
        this.clock = clock;
    }

    /**
     * Decides a login.
     *
     * @param code the one-time code, if it was asked for
     * @param level that the user wants to have afterwards
     */
    AdminVerdict logIn(
            AdminCaller caller,
            InetAddress device,
            byte[] password,
            Optional<String> code,
            int level,
            RuleTrace trace) {
        Policy policy = policies.get().map(current -> current.traced(trace)).orElse(null);
        if (policy == null) {
            return nobodyKnown();
        }
        Packet request = request(caller, device);
        Optional<DirectoryUsers> directory = logins.directoryOf(caller.user(), policy);
        if (directory.isPresent()) {
            Optional<Ruling> said =
                    directory.get().logIn(request, password, policy, clock.instant()).join();
            return said.map(rights -> atLevel(Logins.byDirectory(said), rights, level))
                    .orElseGet(() -> AdminVerdict.unknown(DirectoryUsers.SILENT));
        }
        Supplier<CompletableFuture<LoginVerdict>> decision =
                () -> logins.ask(request, password, code, policy, clock.instant());
        Optional<CompletableFuture<LoginVerdict>> decided =
                logins.isSlow(caller.user(), password, policy)
                        ? inTurn(decision)
                        : Optional.of(decision.get());
        if (decided.isEmpty()) {
            return AdminVerdict.unknown("more passwords wait here than can be checked in time");
        }
        return atLevel(
                decided.get().join(),
                policy.ruleOn(caller.user(), request, clock.instant()),
                level);
    }

    private static AdminVerdict atLevel(LoginVerdict verdict, Ruling ruling, int level) {
        if (verdict.outcome() == LoginVerdict.Outcome.UNKNOWN) {
            return AdminVerdict.unknown(verdict.why());
        }
        if (verdict.outcome() == LoginVerdict.Outcome.CHALLENGED) {
            return new AdminVerdict(
                    AdminVerdict.Kind.CODE_NEEDED, verdict.why(), verdict.rule(), List.of());
        }
        if (verdict.outcome() != LoginVerdict.Outcome.ACCEPTED) {
            return AdminVerdict.no(verdict.why(), verdict.rule());
        }
        DeviceRights rights = DeviceRights.of(ruling);
        if (!rights.isAdministrator()) {
            return AdminVerdict.no(
                    "the user has no level on devices, like Cisco-AVPair shell:priv-lvl=15", "");
        }
        int highest = rights.level().orElse(0);
        return level > highest
                ? AdminVerdict.no(
                        "the user's level is " + highest + ", and " + level + " is wanted", "")
                : AdminVerdict.yes(verdict.why(), verdict.rule(), List.of());
    }

    /** Logins by RADIUS are checked in the same places: all together leave the host its breath. */
    private <T> Optional<T> inTurn(Supplier<T> decision) {
        Future<T> decided;
        try {
            decided = slow.submit(decision::get);
        } catch (RejectedExecutionException e) {
            return Optional.empty();
        }
        try {
            return Optional.of(decided.get(PATIENCE_SECONDS, TimeUnit.SECONDS));
        } catch (TimeoutException e) {
            decided.cancel(false);
            return Optional.empty();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private static AdminVerdict nobodyKnown() {
        return AdminVerdict.unknown("no users are loaded yet");
    }

    /** Decides whether a user may work on a device, or type a command there. */
    AdminVerdict mayDo(AdminRequest wish, InetAddress device) {
        Policy policy = policies.get().orElse(null);
        if (policy == null) {
            return nobodyKnown();
        }
        Packet request = request(wish.caller(), device);
        String user = wish.caller().user();
        Optional<DirectoryUsers> directory = logins.directoryOf(user, policy);
        Optional<Ruling> said =
                directory.isPresent()
                        ? directory.get().ruleOn(request, policy, clock.instant()).join()
                        : Optional.of(policy.ruleOn(user, request, clock.instant()));
        return said.map(ruling -> mayDo(wish, ruling))
                .orElseGet(() -> AdminVerdict.unknown(DirectoryUsers.SILENT));
    }

    private static AdminVerdict mayDo(AdminRequest wish, Ruling ruling) {
        if (ruling.refusal().isPresent()) {
            Ruling.Refusal refusal = ruling.refusal().get();
            return AdminVerdict.no(refusal.why(), refusal.rule());
        }
        DeviceRights rights = DeviceRights.of(ruling);
        if (!rights.isAdministrator()) {
            return AdminVerdict.no("the user has no level on devices", "");
        }
        List<String> reply = rights.replyTo(wish);
        if (reply.isEmpty()) {
            return AdminVerdict.no(
                    "the user has no attributes for the service '" + wish.service() + "'", "");
        }
        String command = wish.command();
        if (command.isEmpty()) {
            // Leaving out an argument such as deny-commands would widen the user's rights.
            return AdminRequest.fitsReply(reply)
                    ? AdminVerdict.yes("the user may work on devices", "", reply)
                    : AdminVerdict.no(
                            "the user's attributes exceed 255 arguments of 255 bytes", "");
        }
        Optional<CommandRule> rule = rights.ruleOf(command);
        if (rule.isPresent()) {
            return rule.get().allows()
                    ? AdminVerdict.yes("a rule allows it", rule.get().rule(), List.of())
                    : AdminVerdict.no("a rule denies it", rule.get().rule());
        }
        return rights.commands().isEmpty()
                ? AdminVerdict.yes("the user's level decides", "", List.of())
                : AdminVerdict.no("no rule allows it", "");
    }

    /** Returns what the same login would be by RADIUS, for the rules that look at it. */
    private static Packet request(AdminCaller caller, InetAddress device) {
        List<Attribute> attributes = new ArrayList<>();
        add(attributes, Attribute.USER_NAME, caller.user());
        add(attributes, Attribute.NAS_PORT_ID, caller.port());
        add(attributes, Attribute.CALLING_STATION_ID, caller.station());
        attributes.add(
                Attribute.of(
                        device.getAddress().length == 4
                                ? Attribute.NAS_IP_ADDRESS
                                : Attribute.NAS_IPV6_ADDRESS,
                        device.getAddress()));
        attributes.add(Dictionary.named("NAS-Port-Type").orElseThrow().with("Virtual", 0));
        attributes.add(Dictionary.named("Service-Type").orElseThrow().with("NAS-Prompt-User", 0));
        byte[] bytes =
                new RadiusRequests(new Random(0), new byte[] {1})
                        .login(false, new byte[16], attributes.toArray(new Attribute[0]));
        try {
            return RuleRequest.withSource(Packet.read(ByteBuffer.wrap(bytes)), device);
        } catch (MalformedPacketException e) {
            throw new IllegalStateException("it was written here", e);
        }
    }

    private static void add(List<Attribute> attributes, int type, String text) {
        byte[] value = text.getBytes(StandardCharsets.UTF_8);
        if (value.length > 0 && value.length <= LONGEST) {
            attributes.add(Attribute.of(type, value));
        }
    }
}
