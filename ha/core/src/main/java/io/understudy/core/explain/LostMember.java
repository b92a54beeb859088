package io.understudy.core.explain;

import io.understudy.core.view.ClusterView;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The member that a headline is about because it is not heard: how it was lost, and the way back.
 */
record LostMember(ClusterView.Member member) {

    /** The port of a killed process stays open until the kernel has ended it, as if it hung. */
    private static final long ENDING_MILLIS = 10_000;

    /** Returns the node of the pair that is not heard; else another voter, if one is not. */
    static Optional<LostMember> in(Observed o) {
        return o.member(o.served() ? o.other() : o.unheard().orElse(o.other()))
                .filter(other -> !o.heard(other.name()))
                .or(() -> o.voters(false).stream().findFirst().flatMap(o::member))
                .map(LostMember::new);
    }

    /** Returns the placeholders for the other missing voter, where two are missing. */
    static Map<String, String> secondVoter(Observed o) {
        return o.voters(false).stream()
                .flatMap(name -> o.member(name).stream())
                .map(LostMember::new)
                .filter(voter -> !in(o).equals(Optional.of(voter)))
                .findFirst()
                .map(LostMember::values)
                .map(
                        v ->
                                Map.of(
                                        "second",
                                        v.get("lost"),
                                        "secondaddress",
                                        v.get("address"),
                                        "secondunit",
                                        v.get("unit")))
                .orElse(Map.of());
    }

    /** Whether its server is being started again, so that it comes back without a person. */
    boolean isRestarted() {
        return !member.removed()
                && List.of("RESTARTING", "HUNG").contains(String.valueOf(member.loss()));
    }

    /** Whether its host answers and its server is stuck, so that starting it changes nothing. */
    boolean isStuck() {
        return List.of("HANGING", "LATE").contains(String.valueOf(member.loss()));
    }

    /** Whether its process is proven gone, and its host has answered since. */
    boolean isDead() {
        return "GONE".equals(member.contact()) && !"SILENT".equals(member.loss());
    }

    /** Returns the key of the sentence that says how it was lost. */
    String how() {
        if (!member.removed()
                && "HANGING".equals(member.loss())
                && member.sinceMillis() != null
                && member.sinceMillis() < ENDING_MILLIS) {
            return "loss.UNRESPONSIVE";
        }
        return member.removed()
                ? "loss.REMOVED"
                : "loss." + Optional.ofNullable(member.loss()).orElse(member.contact());
    }

    /** Returns the key of what brings it back. */
    String wayBack() {
        return switch (how()) {
            case "loss.RESTARTING", "loss.HUNG" -> "next.restarted";
            case "loss.LATE", "loss.HANGING" -> "next.restart-member";
            case "loss.UNRESPONSIVE" -> "next.wait";
            case "loss.REMOVED" -> "next.replace-member";
            case "loss.SILENT" -> "next.look-at-host";
            default -> "next.start-member";
        };
    }

    /** Returns what the sentences about it name. */
    Map<String, String> values() {
        return Map.of(
                "lost", member.name(),
                "address", member.address(),
                "unit", "WITNESS".equals(member.role()) ? "understudy-witness" : "understudy-node");
    }
}
