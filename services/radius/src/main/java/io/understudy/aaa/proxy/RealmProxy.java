package io.understudy.aaa.proxy;

import io.understudy.aaa.eap.EapMessage;
import io.understudy.aaa.login.LoginVerdict;
import io.understudy.aaa.login.LoginVerdict.Outcome;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.HopKey;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.policy.Device;
import io.understudy.aaa.policy.Policy;
import io.understudy.aaa.policy.RuleRequest;
import io.understudy.aaa.policy.Ruling;
import io.understudy.aaa.proxy.ProxySettings.Route;
import io.understudy.aaa.proxy.ProxySettings.Server;
import io.understudy.aaa.radsec.RadSecTls;
import io.understudy.part.health.ServiceFault;
import io.understudy.part.round.RepeatedWork;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.BufferOverflowException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Forwards requests to the first home server of their realm that responds. No call blocks. */
public final class RealmProxy implements Closeable {

    private static final System.Logger LOG = System.getLogger(RealmProxy.class.getName());
    private static final Duration TICK = Duration.ofMillis(100);

    private final ProxySettings settings;
    private final SecureRandom random;
    private final Clock clock;
    private final Map<Endpoint, HomeServer> homes = new HashMap<>();
    private final Map<RequestId, Consumer<LoginVerdict>> open = new ConcurrentHashMap<>();
    private final AtomicLong undelivered = new AtomicLong();
    private final List<Closeable> timers;

    /** The Proxy-State by which this process recognises a request that has come back. */
    private final byte[] loopMarker = new byte[8];

    private record Endpoint(String server, int port) {}

    private record RequestId(InetSocketAddress from, ByteBuffer bytes) {}

    public RealmProxy(
            ProxySettings settings, Optional<RadSecTls> tls, SecureRandom random, Clock clock) {
        this.settings = settings;
        this.random = random;
        this.clock = clock;
        random.nextBytes(loopMarker);
        for (Route route : settings.routes().values()) {
            for (Server server : route.servers()) {
                for (int port :
                        route.accounting()
                                ? List.of(server.authPort(), server.acctPort())
                                : List.of(server.authPort())) {
                    homes.putIfAbsent(
                            new Endpoint(server.name(), port),
                            new HomeServer(server, port, tls, random));
                }
            }
        }
        timers =
                List.of(
                        RepeatedWork.every(
                                TICK,
                                "radius-proxy",
                                () -> homes.values().forEach(HomeServer::tick)),
                        RepeatedWork.every(
                                Duration.ofMinutes(1), "radius-proxy-report", this::report));
    }

    /**
     * Forwards a login, unless its user is local. If no home server responds it is rejected:
     * silence would make the device give up this server for local users too.
     *
     * @param then called once; a retransmission replaces the callback of its original
     * @return whether the login is proxied
     */
    public boolean forwardLogin(
            Packet request,
            Device device,
            InetSocketAddress from,
            Policy policy,
            Consumer<LoginVerdict> then) {
        Optional<Route> route = settings.route(request.text(Attribute.USER_NAME));
        if (route.isEmpty()) {
            return false;
        }
        RequestId id = new RequestId(from, ByteBuffer.wrap(request.bytes()));
        Forwarding forwarding =
                new Forwarding(
                        request,
                        device,
                        route.get(),
                        verdict ->
                                open.remove(id)
                                        .accept(
                                                withGroup(
                                                        verdict,
                                                        RuleRequest.withSource(
                                                                request, from.getAddress()),
                                                        route.get(),
                                                        policy)));
        if (open.put(id, then) == null) {
            forwarding.start();
        }
        return true;
    }

    /** Sends a copy of an accounting record to its realm's home server, if it has one. */
    public void forwardAccounting(Packet request, Device device) {
        Optional<Route> route =
                settings.route(request.text(Attribute.USER_NAME)).filter(Route::accounting);
        if (route.isPresent()) {
            new Forwarding(
                            request,
                            device,
                            route.get(),
                            verdict ->
                                    undelivered.addAndGet(
                                            verdict.outcome() == Outcome.ACCEPTED ? 0 : 1))
                    .start();
        }
    }

    /** Returns one fault for each home server that is unreachable at any of its ports. */
    public List<ServiceFault> faults() {
        Map<String, ServiceFault> byName = new HashMap<>();
        for (HomeServer home : homes.values()) {
            home.fault().ifPresent(fault -> byName.putIfAbsent(fault.object(), fault));
        }
        return List.copyOf(byName.values());
    }

    private LoginVerdict withGroup(
            LoginVerdict verdict, Packet request, Route route, Policy policy) {
        if (verdict.outcome() != Outcome.ACCEPTED) {
            return verdict;
        }
        if (route.group().isEmpty()) {
            return policy.refuseVisitor(request, clock.instant())
                    .flatMap(Ruling::refusal)
                    .map(refusal -> verdict.turnedDown(refusal.why(), refusal.rule()))
                    .orElse(verdict);
        }
        Ruling ruling = policy.ruleOnMember(List.of(route.group().get()), request, clock.instant());
        if (ruling.refusal().isPresent()) {
            return verdict.turnedDown(ruling.refusal().get().why(), ruling.refusal().get().rule());
        }
        List<Attribute> answer = new ArrayList<>(verdict.answer());
        ruling.told()
                .forEach(
                        own ->
                                answer.removeIf(
                                        one ->
                                                one.vendor() == own.vendor()
                                                        && one.type() == own.type()));
        answer.addAll(ruling.told());
        return verdict.withAnswer(answer);
    }

    private void report() {
        long count = undelivered.getAndSet(0);
        if (count > 0) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} accounting records reached no home server, and are stored only here",
                    count);
        }
    }

    /** One request, tried on each server of its realm at most once. */
    private final class Forwarding {

        private final Packet request;
        private final HopKey deviceKey;
        private final Route route;
        private final Consumer<LoginVerdict> then;
        private final List<Attribute> attributes;
        private final List<Server> remaining;
        private final StringJoiner failures = new StringJoiner("; ");

        Forwarding(Packet request, Device device, Route route, Consumer<LoginVerdict> then) {
            this.request = request;
            this.deviceKey = new HopKey(device.secret(), request.authenticator());
            this.route = route;
            this.then = then;
            this.remaining = new ArrayList<>(route.servers());
            this.attributes = ProxyAttributes.ofRequest(request, route, settings.operatorName());
            attributes.add(Attribute.of(Attribute.PROXY_STATE, loopMarker));
        }

        void start() {
            if (request.attributes().stream()
                    .anyMatch(
                            one ->
                                    ProxyAttributes.is(one, Attribute.PROXY_STATE)
                                            && Arrays.equals(one.value(), loopMarker))) {
                reject(
                        "the request came back in a proxy loop: add its realm to local-realms, or correct the home server's routing");
            } else {
                tryNext();
            }
        }

        private HomeServer home(Server server) {
            boolean login = request.code() == Packet.ACCESS_REQUEST;
            return homes.get(
                    new Endpoint(server.name(), login ? server.authPort() : server.acctPort()));
        }

        /** Prefers servers that are up, and among them the one that holds the conversation. */
        private Server choose() {
            List<Server> up = remaining.stream().filter(server -> !home(server).isDown()).toList();
            List<Server> candidates = up.isEmpty() ? remaining : up;
            return request.first(Attribute.STATE)
                    .flatMap(
                            state ->
                                    candidates.stream()
                                            .filter(
                                                    server ->
                                                            ProxyAttributes.isStateOf(
                                                                    server, state))
                                            .findFirst())
                    .orElse(candidates.get(0));
        }

        private void tryNext() {
            if (remaining.isEmpty()) {
                reject("no home server responded: " + failures);
                return;
            }
            Server server = choose();
            remaining.remove(server);
            ForwardedRequest sent =
                    ForwardedRequest.of(server, request.code(), attributes, deviceKey, random);
            try {
                home(server)
                        .send(
                                sent,
                                response -> relay(sent, response),
                                failure -> {
                                    failures.add(server.name() + ": " + failure);
                                    tryNext();
                                });
            } catch (BufferOverflowException e) {
                reject("the request is too long to be forwarded");
            }
        }

        private void relay(ForwardedRequest sent, Packet response) {
            List<Attribute> answer = ProxyAttributes.ofResponse(response, route, sent.server());
            answer.replaceAll(one -> sent.key().reencrypt(one, deviceKey));
            // Sessions are recorded under this name, so it must not be that of a local user.
            answer.removeIf(
                    one ->
                            !route.trustReplies()
                                    && ProxyAttributes.is(one, Attribute.USER_NAME)
                                    && !settings.route(one.text()).equals(Optional.of(route)));
            String server = "the home server " + sent.server().name();
            switch (response.code()) {
                case Packet.ACCESS_CHALLENGE -> finish(Outcome.CHALLENGED, "", answer);
                case Packet.ACCESS_REJECT ->
                        finish(Outcome.REFUSED, server + " rejected the login", answer);
                default -> finish(Outcome.ACCEPTED, server + " accepted the login", answer);
            }
        }

        private void reject(String reason) {
            boolean eap = request.first(Attribute.EAP_MESSAGE).isPresent();
            finish(
                    Outcome.REFUSED,
                    reason,
                    eap ? List.of(EapMessage.of(request).result(false)) : List.of());
        }

        private void finish(Outcome outcome, String reason, List<Attribute> answer) {
            then.accept(new LoginVerdict(outcome, reason, "realm " + route.realm(), answer));
        }
    }

    @Override
    public void close() throws IOException {
        for (Closeable timer : timers) {
            timer.close();
        }
        homes.values().forEach(HomeServer::close);
    }
}
