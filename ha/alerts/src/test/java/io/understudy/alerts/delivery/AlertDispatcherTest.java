package io.understudy.alerts.delivery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.alerts.config.AlertDestination;
import io.understudy.alerts.config.AlertDestination.Channel;
import io.understudy.alerts.config.AlertSettings;
import io.understudy.alerts.config.AlertSettingsFile;
import io.understudy.alerts.rule.Alert;
import io.understudy.alerts.rule.AlertState;
import io.understudy.alerts.rule.NotificationText;
import io.understudy.cluster.peer.PeerJson;
import io.understudy.core.node.NodeName;
import io.understudy.core.state.Gravity;
import io.understudy.core.view.EventView;
import io.understudy.core.view.ExplanationView.Sentence;
import io.understudy.core.view.Headline;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Two nodes and their event log, with time that the test lets pass. */
class AlertDispatcherTest {

    private static final NodeName ALPHA = NodeName.of("alpha");
    private static final NodeName BETA = NodeName.of("beta");
    private static final Instant START = Instant.parse("2026-01-02T03:12:00Z");

    private final List<EventView> log = new ArrayList<>();
    private final List<String> told = new ArrayList<>();
    private final List<Runnable> hanging = new ArrayList<>();
    private final List<Host> hosts = new ArrayList<>();
    private List<Alert> alerts = List.of();
    private boolean refuses;
    private Duration requestedPause;
    private boolean firstHangs;
    private long nanos;

    private static Map<String, Object> syslog(String name) {
        return Map.of("name", name, "kind", "syslog", "address", "127.0.0.1:514");
    }

    private AlertSettings settings =
            AlertSettingsFile.read(Map.of("destinations", List.of(syslog("noc")))).orThrow();

    /** One node; what its threads hand back is done when the test says so. */
    private final class Host implements AlertSource, NotificationSender {

        private final NodeName name;
        private final Queue<Runnable> work = new ConcurrentLinkedQueue<>();
        private final AlertDispatcher dispatcher;
        private boolean alive = true;

        Host(NodeName name) {
            this.name = name;
            this.dispatcher =
                    new AlertDispatcher(
                            name,
                            Optional.empty(),
                            () -> settings,
                            this,
                            new DeliveryPool(
                                    Map.of(Channel.SYSLOG, this),
                                    AlertDispatcherTest.this::bring,
                                    Runnable::run),
                            s ->
                                    new NotificationText.Context(
                                            "campus", name.value(), Locale.ENGLISH, ZoneOffset.UTC),
                            work::add,
                            wall(),
                            () -> nanos);
        }

        @Override
        public List<Alert> alarms() {
            return alerts;
        }

        @Override
        public List<EventView> events(long after, int limit) {
            return log.stream().filter(e -> e.number() > after).limit(limit).toList();
        }

        @Override
        public long lastEvent() {
            return log.size();
        }

        @Override
        public Map<NodeName, Boolean> others() {
            Map<NodeName, Boolean> others = new HashMap<>();
            hosts.stream().filter(h -> h != this).forEach(h -> others.put(h.name, h.alive));
            return others;
        }

        @Override
        public void tell(boolean warning, String code, Map<String, ?> details) {
            happen(code);
        }

        @Override
        public void send(
                AlertDestination to,
                List<NotificationText> notices,
                Consumer<NotificationText> taken)
                throws IOException {
            if (requestedPause != null) {
                throw new RetryLaterException(Phrase.plain("too fast"), requestedPause);
            }
            if (refuses) {
                throw new IOException("no");
            }
            for (NotificationText notice : notices) {
                told.add(name + " " + notice.notice().matter().situation());
                taken.accept(notice);
            }
        }

        /** Does what the deliveries hand back. */
        void settle() {
            for (Runnable next = work.poll(); next != null; next = work.poll()) {
                next.run();
            }
        }
    }

    /** Brings notices at once, but for those that a test lets hang. */
    private void bring(Runnable delivery) {
        if (firstHangs) {
            firstHangs = false;
            hanging.add(delivery);
        } else {
            delivery.run();
        }
    }

    private Clock wall() {
        return new Clock() {
            @Override
            public ZoneId getZone() {
                return ZoneOffset.UTC;
            }

            @Override
            public Clock withZone(ZoneId zone) {
                return this;
            }

            @Override
            public Instant instant() {
                return START.plusNanos(nanos);
            }
        };
    }

    private void happen(String code) {
        log.add(
                new EventView(
                        log.size() + 1,
                        START.plusNanos(nanos).toString(),
                        "alpha",
                        null,
                        "INFO",
                        code,
                        Map.of(),
                        code));
    }

    /** All living nodes look at the same time, and hear then what the teller says to them. */
    private void pass(Duration time) {
        for (long end = nanos + time.toNanos(); nanos < end; nanos += 2_000_000_000L) {
            List<Host> alive = hosts.stream().filter(host -> host.alive).toList();
            alive.forEach(host -> host.dispatcher.look());
            alive.forEach(Host::settle);
            alive.forEach(this::say);
        }
    }

    private void say(Host from) {
        if (from.dispatcher.tells()) {
            hosts.stream()
                    .filter(h -> h != from && h.alive)
                    .forEach(
                            h ->
                                    h.dispatcher.heard(
                                            from.name,
                                            sent(
                                                    new DispatcherAnnouncement(
                                                            true,
                                                            from.dispatcher
                                                                    .book()
                                                                    .orElseThrow()))));
        }
    }

    /** Words go as JSON. */
    private static DispatcherAnnouncement sent(DispatcherAnnouncement word) {
        try {
            DispatcherAnnouncement arrived =
                    PeerJson.read(PeerJson.write(word), DispatcherAnnouncement.class);
            assertEquals(word, arrived);
            return arrived;
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private void start(NodeName... names) {
        for (NodeName name : names) {
            hosts.add(new Host(name));
        }
    }

    @Test
    void oneNodeTellsAndTheOtherGoesOnWhereItWas() {
        start(ALPHA, BETA);
        pass(Duration.ofSeconds(10));
        happen("FIRST");
        pass(Duration.ofSeconds(2));
        assertEquals(List.of("alpha FIRST"), told);
        assertFalse(hosts.get(1).dispatcher.tells());

        happen("SECOND");
        hosts.get(0).alive = false;
        pass(Duration.ofSeconds(2));
        assertEquals(List.of("alpha FIRST", "beta SECOND"), told);

        hosts.set(0, new Host(ALPHA));
        pass(Duration.ofSeconds(10));
        happen("THIRD");
        pass(Duration.ofSeconds(2));
        assertEquals(List.of("alpha FIRST", "beta SECOND", "beta THIRD"), told);
    }

    @Test
    void whoeverGoesOnWithoutTheLastEventTellsNothingOfLongAgo() {
        start(ALPHA, BETA);
        pass(Duration.ofSeconds(10));
        happen("FIRST");
        happen("SECOND");
        pass(Duration.ofSeconds(2));
        EventView late = log.remove(1);
        hosts.get(0).alive = false;
        pass(Duration.ofSeconds(4));
        assertEquals(List.of("alpha FIRST", "alpha SECOND"), told);
        log.add(late);
        pass(Duration.ofSeconds(2));
        assertEquals(List.of("alpha FIRST", "alpha SECOND", "beta SECOND"), told);
    }

    @Test
    void nodesThatHaveLongBeenUpDoNotBothBeginWithTheFirstDestination() {
        AlertSettings later = settings;
        settings = AlertSettings.NONE;
        start(ALPHA, BETA);
        pass(Duration.ofMinutes(1));
        settings = later;
        pass(Duration.ofSeconds(6));
        happen("FIRST");
        pass(Duration.ofSeconds(2));
        assertEquals(List.of("alpha FIRST"), told);
    }

    @Test
    void whoeverGoesOnKnowsWhichMattersWereTold() {
        Sentence said = new Sentence("x", Map.of("a", "b"), "x");
        Headline headline = new Headline("down", "ALARM", "nms", said, 5L, said, said, null);
        alerts =
                List.of(
                        new Alert(
                                "instance/nms",
                                "down",
                                Gravity.ALARM,
                                false,
                                headline,
                                null,
                                null));
        start(ALPHA, BETA);
        pass(Duration.ofSeconds(30));
        assertEquals(List.of("alpha down"), told);
        hosts.get(0).alive = false;
        pass(Duration.ofMinutes(50));
        assertEquals(List.of("alpha down"), told);
        pass(Duration.ofMinutes(20));
        assertEquals(List.of("alpha down", "beta down"), told);
    }

    @Test
    void aDestinationThatHangsHoldsUpNoOther() {
        settings =
                AlertSettingsFile.read(
                                Map.of("destinations", List.of(syslog("hangs"), syslog("noc"))))
                        .orThrow();
        start(ALPHA);
        pass(Duration.ofSeconds(8));
        firstHangs = true;
        happen("FIRST");
        pass(Duration.ofSeconds(2));
        happen("SECOND");
        pass(Duration.ofSeconds(2));
        assertEquals(List.of("alpha FIRST", "alpha SECOND"), told);
        hanging.remove(0).run();
        pass(Duration.ofSeconds(2));
        assertEquals(4, told.size());
    }

    @Test
    void whatWasUnderWayIsNotNotedInTheBookOfAnother() {
        start(ALPHA, BETA);
        hosts.get(0).alive = false;
        pass(Duration.ofSeconds(8));
        firstHangs = true;
        happen("FIRST");
        pass(Duration.ofSeconds(2));
        Host beta = hosts.get(1);
        AlertState other = AlertState.from(0).kept(settings.destinations());
        beta.dispatcher.heard(ALPHA, new DispatcherAnnouncement(true, other));
        hanging.remove(0).run();
        beta.settle();
        assertEquals(other, beta.dispatcher.book().orElseThrow());
    }

    @Test
    void whatADestinationRefusesIsTriedAgainWithPausesAndToldAsAnEvent() {
        start(ALPHA);
        pass(Duration.ofSeconds(8));
        refuses = true;
        happen("FIRST");
        pass(Duration.ofSeconds(30));
        assertEquals("NOTICES_FAIL", log.get(log.size() - 1).code());
        assertEquals(2, log.size());
        assertEquals("noc", hosts.get(0).dispatcher.failingDestinations().get(0).object());

        refuses = false;
        pass(Duration.ofMinutes(2));
        assertEquals(List.of(), hosts.get(0).dispatcher.failingDestinations());
        assertEquals(List.of("alpha FIRST", "alpha NOTICES_FAIL", "alpha NOTICES_ARRIVE"), told);
        assertTrue(
                hosts.get(0).dispatcher.book().orElseThrow().courses().get("noc").problem()
                        == null);
    }

    @Test
    void aRequestedPauseIsKeptAlsoByTheNodeThatTakesOver() {
        start(ALPHA, BETA);
        pass(Duration.ofSeconds(10));
        requestedPause = Duration.ofMinutes(10);
        happen("FIRST");
        pass(Duration.ofSeconds(2));
        requestedPause = null;
        pass(Duration.ofMinutes(4));
        hosts.get(0).alive = false;
        pass(Duration.ofMinutes(5));
        assertEquals(List.of(), told);
        pass(Duration.ofSeconds(64));
        assertEquals(List.of("beta FIRST"), told);
    }
}
