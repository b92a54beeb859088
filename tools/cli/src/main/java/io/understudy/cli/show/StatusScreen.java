package io.understudy.cli.show;

import static io.understudy.cli.text.Columns.cut;
import static io.understudy.cli.text.Columns.fit;
import static io.understudy.cli.text.Columns.right;
import static io.understudy.cli.text.Columns.width;

import io.understudy.cli.Console;
import io.understudy.cli.presence.HighAvailability;
import io.understudy.cli.text.Durations;
import io.understudy.cli.text.ShortNames;
import io.understudy.cli.text.Wrapping;
import io.understudy.core.view.CastingView;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.HazelcastView;
import io.understudy.core.view.Headline;
import io.understudy.core.view.ProtectionView;
import io.understudy.text.SingleLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.UnaryOperator;

/** The cluster's state on a page of 80 columns. */
public final class StatusScreen {

    private static final int WIDTH = 80;

    private final AnswerWords words;
    private final Style style;
    private final boolean figures;
    private final CastingView casting;
    private final List<String> lines = new ArrayList<>();
    private ShortNames nodes = ShortNames.of(List.of(), 12);

    private StatusScreen(Console console, boolean figures, CastingView casting) {
        this.casting = casting;
        this.figures = figures;
        this.words = new AnswerWords(console.messages());
        this.style = Style.of(console);
    }

    /** Returns the page's lines, none wider than 80 cells. */
    public static List<String> lines(ClusterView view, Console console) {
        return lines(view, console, false);
    }

    /**
     * Returns the page's lines, none wider than 80 cells.
     *
     * @param figures whether to show how each service is started and what it uses
     */
    static List<String> lines(ClusterView view, Console console, boolean figures) {
        StatusScreen screen = new StatusScreen(console, figures, view.casting());
        screen.head(view);
        screen.blank();
        screen.members(view);
        view.groups().forEach(screen::group);
        if (view.groups().isEmpty()) {
            screen.blank();
            screen.line(screen.words.text("status.no-groups"));
        }
        return screen.lines;
    }

    /** Returns the table of members. */
    public static List<String> memberLines(ClusterView view, Console console) {
        StatusScreen screen = new StatusScreen(console, false, view.casting());
        screen.members(view);
        return screen.lines;
    }

    private void head(ClusterView view) {
        String time = LocalTimes.show(view.time());
        String left = words.text("status.head", view.cluster(), view.node(), view.version());
        int room = WIDTH - width(time) - 1;
        lines.add(style.strong(fit(left, room)) + " " + time);
        lines.addAll(HeadlineLines.of(view, words, style));
        if (view.casting() == null) {
            voters(view);
        }
        if (view.protection() != null) {
            protection(view);
        }
    }

    private void protection(ClusterView view) {
        ProtectionView protection = view.protection();
        wrapped(0, words.sentence(protection.by()), UnaryOperator.identity());
        wrapped(0, words.sentence(protection.risk()), style::faint);
        protection.warnings().stream()
                .filter(
                        warning ->
                                view.headline() == null || !warning.equals(view.headline().why()))
                .forEach(warning -> wrapped(0, words.sentence(warning), style::warning));
    }

    private void voters(ClusterView view) {
        if (view.redundant()) {
            lines.add(style.good(cut(words.text("status.redundant"), WIDTH)));
        } else if (!HeadlineLines.tellsOfMembers(view)) {
            String problem =
                    words.text(
                            "status.not-redundant",
                            view.redundancyProblem() == null ? "?" : view.redundancyProblem());
            wrapped(0, problem, style::bad);
        }
    }

    private void members(ClusterView view) {
        faint(
                fit(words.text("status.member"), 13)
                        + fit(words.text("status.role"), 11)
                        + fit(words.text("status.address"), 18)
                        + fit(words.text("status.contact"), 18)
                        + right(words.text("status.response"), 10)
                        + right(words.text("status.jitter"), 10));
        boolean some = view.members().stream().anyMatch(ClusterView.Member::voter);
        nodes = ShortNames.of(view.members().stream().map(ClusterView.Member::name).toList(), 12);
        for (ClusterView.Member member : view.members()) {
            String contact = words.of("contact", member.removed() ? "REMOVED" : member.contact());
            boolean since = member.sinceMillis() != null && !"SELF".equals(member.contact());
            if (since && !member.removed()) {
                contact += " " + Durations.show(member.sinceMillis());
            }
            lines.add(
                    nodes.fit(member.name())
                            + " "
                            + fit(words.of("memberrole", upper(member.role())), 11)
                            + fit(String.valueOf(member.address()), 17)
                            + " "
                            + contactPaint(member).apply(fit(contact, 18))
                            + right(millis(member.meanResponseMillis()), 10)
                            + right(millis(member.jitterMillis()), 10));
            paths(member);
            if (some && member.seat() && !member.voter() && here(member) && !member.removed()) {
                wrapped(13, words.of("contact", "NO_VOTE"), style::warning);
            }
            if (member.version() != null && !member.version().equals(view.version())) {
                wrapped(
                        13,
                        words.text("status.runs", member.version(), view.version()),
                        style::warning);
            }
        }
        hazelcast(view);
    }

    /** One line for all nodes; none if the node that answers is too old to report it. */
    private void hazelcast(ClusterView view) {
        List<ClusterView.Member> known =
                view.members().stream().filter(m -> m.hazelcast() != null && !m.removed()).toList();
        if (known.isEmpty()) {
            return;
        }
        List<String> states =
                known.stream()
                        .map(m -> m.name() + " " + words.of("hazelcast", m.hazelcast().state()))
                        .toList();
        HazelcastView timers = known.get(0).hazelcast();
        String text =
                words.text(
                        "status.hazelcast",
                        String.join(", ", states),
                        Durations.show(timers.heartbeatIntervalMillis()),
                        Durations.show(timers.heartbeatTimeoutMillis()));
        boolean complete = known.stream().allMatch(m -> "JOINED".equals(m.hazelcast().state()));
        wrapped(0, text, complete ? style::faint : style::warning);
    }

    /** The direct link always, where there is one; the other network only if it is not well. */
    private void paths(ClusterView.Member member) {
        for (ClusterView.Path path : member.paths()) {
            boolean well = "UP".equals(path.state());
            boolean lost = "LOST".equals(path.state());
            if (well && "MAIN".equals(path.path())) {
                continue;
            }
            String state = words.of("pathstate", path.state());
            if (lost && path.sinceMillis() != null) {
                state += " " + Durations.show(path.sinceMillis());
            }
            UnaryOperator<String> paint = well ? style::good : lost ? style::bad : style::faint;
            lines.add(
                    fit("  " + words.of("path", path.path()), 24)
                            + fit(String.valueOf(path.address()), 17)
                            + " "
                            + paint.apply(fit(state, 18))
                            + right(millis(path.meanResponseMillis()), 10)
                            + right(millis(path.jitterMillis()), 10));
            if (lost) {
                wrapped(2, words.of("pathadvice", path.path()), style::warning);
            }
        }
    }

    private void group(ClusterView.Group group) {
        blank();
        String modes =
                words.text(
                        "status.group",
                        group.name(),
                        words.of("assignment", upper(group.assignment())),
                        words.of("mode", upper(group.failover())),
                        words.of("mode", upper(group.fallback())));
        if (casting == null && "CONTINUE".equals(group.onQuorumLoss())) {
            modes = words.text("status.group-goes-on", modes);
        }
        lines.add(style.strong(cut(modes, WIDTH)));
        if (HighAvailability.isPresenceGroup(group) && "MANUAL".equals(upper(group.failover()))) {
            wrapped(2, words.text("status.ha-off", group.name()), style::warning);
        }
        for (ClusterView.NodeState state : group.states()) {
            String name = words.of("state", state.state());
            String reason = words.of("reason", state.reason());
            boolean plain = "NORMAL".equals(state.state()) || "UNKNOWN".equals(state.reason());
            lines.add(
                    "  "
                            + nodes.fit(state.node())
                            + " "
                            + statePaint(state.state()).apply(fit(name, 32))
                            + " "
                            + cut(plain ? "" : reason, 32));
        }
        ShownInstances crowd = ShownInstances.of(group.instances());
        crowd.shown().forEach(this::instance);
        others(crowd);
    }

    private void others(ShownInstances crowd) {
        if (crowd.others().isEmpty() && crowd.left() == 0) {
            return;
        }
        blank();
        if (crowd.left() > 0) {
            wrapped(2, words.text("status.left", crowd.left()), style::warning);
        }
        crowd.others()
                .forEach(
                        (node, number) ->
                                wrapped(2, words.text("status.others", number, node), style::good));
    }

    private void instance(ClusterView.Instance instance) {
        blank();
        String active =
                instance.active() == null
                        ? words.text(
                                isOutOfSight(instance) ? "status.unseen" : "status.nobody",
                                instance.name())
                        : words.text(
                                failed(instance) ? "status.failed" : "status.served",
                                instance.name(),
                                instance.active());
        String lease =
                words.text("status.epoch", instance.epoch())
                        + (instance.leaseLeftMillis() == null
                                ? ""
                                : ", "
                                        + words.text(
                                                "status.lease",
                                                Durations.show(instance.leaseLeftMillis())));
        boolean bad = instance.active() == null || failed(instance);
        UnaryOperator<String> paint = bad ? style::bad : style::strong;
        int room = Math.max(20, WIDTH - 3 - width(lease));
        lines.add("  " + paint.apply(fit(active, room)) + " " + cut(lease, WIDTH - room - 3));
        if (instance.parked()) {
            wrapped(4, words.text("status.parked"), style::warning);
        }
        if (instance.hold() != null) {
            wrapped(
                    4,
                    words.text(
                            "status.held",
                            instance.hold().by(),
                            Durations.show(instance.hold().leftMillis()),
                            SingleLine.of(instance.hold().reason())),
                    style::warning);
        }
        boolean keepsData = !"NONE".equals(instance.protection());
        if (instance.protection() != null && keepsData) {
            wrapped(
                    4,
                    words.text(
                            protectionKey(instance),
                            words.of("protection", upper(instance.protection())),
                            join(instance.inSync())),
                    UnaryOperator.identity());
        }
        promotable(instance);
        lines.addAll(AddressLines.lines(instance, words, style));
        lines.addAll(WaitingLines.lines(instance, words, style));
        if (instance.preview() != null) {
            instance.preview().forEach(s -> wrapped(4, words.sentence(s), style::warning));
        }
        if (instance.lastMove() != null) {
            String last = MoveLines.summary(instance.lastMove(), words);
            String time = LocalTimes.show(instance.lastMove().time());
            wrapped(4, words.text("status.last-move", time, last), style::faint);
        }
        lines.addAll(ServiceTable.lines(instance.services(), figures, words, style));
        lines.addAll(DatabaseTable.lines(instance.databases(), words, style));
        lines.addAll(DirectoryLines.lines(instance.files(), words, style));
    }

    /** Files lag behind, so only databases are ever called synchronous. */
    private static String protectionKey(ClusterView.Instance instance) {
        boolean partial =
                !instance.files().isEmpty()
                        || (instance.takeover() != null
                                && !instance.takeover().unreplicated().isEmpty());
        if (!partial || !"SYNCHRONOUS".equals(instance.protection())) {
            return "status.protection";
        }
        return instance.databases().isEmpty()
                ? "status.protection-files"
                : "status.protection-databases";
    }

    /** The asked node is cut off: another one may serve the instance. */
    private static boolean isOutOfSight(ClusterView.Instance instance) {
        return instance.headline() != null
                && List.of(Headline.CUT_OFF, Headline.WAITS_FOR_PEER)
                        .contains(instance.headline().situation());
    }

    /** A holder whose critical service failed does not serve the instance. */
    private static boolean failed(ClusterView.Instance instance) {
        return instance.services().stream()
                .filter(s -> s.critical() && s.node().equals(instance.active()))
                .anyMatch(s -> "FAILED".equals(s.condition()) || "DOWN".equals(s.condition()));
    }

    private void promotable(ClusterView.Instance instance) {
        if (instance.promotableNode() == null) {
            return;
        }
        if (instance.promotable()) {
            String yes = words.text("status.promotable", instance.promotableNode());
            wrapped(4, yes + automatic(instance) + takeover(instance), style::good);
        } else {
            wrapped(
                    4,
                    words.text(
                            "status.not-promotable",
                            instance.promotableNode(),
                            obstacles(instance.promotableReasons(), instance.promotableNode())),
                    style::warning);
        }
    }

    private String automatic(ClusterView.Instance instance) {
        return " "
                + words.text(needsOperator(instance) ? "status.not-automatic" : "status.automatic");
    }

    private boolean needsOperator(ClusterView.Instance instance) {
        return casting != null && !casting.continuesAlone(instance.promotableNode());
    }

    private String takeover(ClusterView.Instance instance) {
        ClusterView.Takeover cost = instance.takeover();
        if (cost == null) {
            return "";
        }
        boolean unmeasured = Objects.equals(cost.measuredMoves(), 0);
        return takeover(instance, cost)
                + (unmeasured ? " " + words.text("status.takeover-unmeasured") : "");
    }

    private String takeover(ClusterView.Instance instance, ClusterView.Takeover cost) {
        String pause = Durations.show(cost.expectedMillis());
        if (needsOperator(instance)) {
            return " " + words.text("status.takeover-operator", pause);
        }
        String longest = Durations.show(cost.longestMillis());
        if (!cost.unreplicated().isEmpty()) {
            return " "
                    + words.text(
                            "status.takeover-unreplicated",
                            pause,
                            longest,
                            SingleLine.of(String.join(", ", cost.unreplicated())));
        }
        if (instance.cold() && cost.lossless()) {
            return " " + words.text("status.takeover-cold", pause, longest, instance.name());
        }
        if (!instance.files().isEmpty() && cost.lossless()) {
            return " " + words.text("files.takeover", pause, longest);
        }
        return " "
                + (cost.lossless()
                        ? words.text("status.takeover", pause, longest)
                        : words.text(
                                "status.takeover-loss",
                                pause,
                                longest,
                                cost.lossBytes() == null ? "?" : cost.lossBytes() + " B"));
    }

    private String obstacles(List<String> names, String node) {
        return names == null || names.isEmpty()
                ? "-"
                : String.join(" ", names.stream().map(n -> words.obstacle(n, node)).toList());
    }

    private static boolean here(ClusterView.Member member) {
        return "SELF".equals(member.contact()) || "HEARD".equals(member.contact());
    }

    private UnaryOperator<String> contactPaint(ClusterView.Member member) {
        if (member.removed()) {
            return style::faint;
        }
        return switch (String.valueOf(member.contact())) {
            case "SELF", "HEARD" -> style::good;
            case "SILENT" -> style::warning;
            default -> style::bad;
        };
    }

    private UnaryOperator<String> statePaint(String state) {
        return switch (String.valueOf(state)) {
            case "NORMAL" -> style::good;
            case "RUNNING_IN_FAILED_MODE", "UNKNOWN" -> style::bad;
            default -> style::warning;
        };
    }

    private void line(String text) {
        lines.add(cut(text, WIDTH));
    }

    private void faint(String text) {
        lines.add(style.faint(cut(text, WIDTH)));
    }

    private void blank() {
        lines.add("");
    }

    private void wrapped(int indent, String text, UnaryOperator<String> paint) {
        if (text != null && !text.isEmpty()) {
            for (String part : Wrapping.wrap(text, WIDTH - indent)) {
                lines.add(" ".repeat(indent) + paint.apply(part));
            }
        }
    }

    private static String millis(Double value) {
        return value == null ? "-" : String.format(Locale.ROOT, "%.1f ms", value);
    }

    private static String upper(String name) {
        return name == null ? null : name.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    private static String join(List<String> names) {
        return names == null || names.isEmpty() ? "-" : String.join(", ", names);
    }
}
