package io.understudy.core.procedure;

import io.understudy.text.EnglishInJson;
import io.understudy.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A rolling upgrade, as all members keep it. Each step is a goal, so any node can repeat it.
 *
 * @param rollback whether the steps lead back to the previous builds
 * @param archive the cluster backup that was made for it; null if there is none
 * @param members in the order of their upgrade
 * @param placement the active node of each instance at the start
 * @param position the index of the current step
 * @param actions how many moves and restarts were ordered; raising it claims the next one
 * @param activity what the current step does or waits for, or why it is paused; else null
 * @param cause why it was rolled back; else null
 */
public record Upgrade(
        String id,
        UpgradeState state,
        boolean rollback,
        String by,
        String started,
        String archive,
        long soakMillis,
        List<UpgradeMember> members,
        Map<String, String> placement,
        List<UpgradeStep> steps,
        int position,
        int actions,
        @EnglishInJson Phrase activity,
        @EnglishInJson Phrase cause) {

    /** How far an upgrade is. */
    public enum UpgradeState {
        RUNNING,
        PAUSED,
        DONE,
        ROLLED_BACK
    }

    /** A member's builds before and after. */
    public record UpgradeMember(String name, String from, String to) {}

    /** The goal of a step. */
    public enum UpgradeStepKind {
        /** The member runs the build. */
        RESTART,
        /** The member is active for all its instances. */
        SWITCH_OVER,
        /** The member has served for the soak time. */
        SOAK,
        /** Each instance is back where it was, with a ready standby. */
        RESTORE_PLACEMENT
    }

    /** One step; a field that its kind does not need is null. */
    public record UpgradeStep(UpgradeStepKind kind, String member, String build) {}

    /** Returns whether it has not ended. */
    public boolean open() {
        return state == UpgradeState.RUNNING || state == UpgradeState.PAUSED;
    }

    public UpgradeStep step() {
        return steps.get(position);
    }

    /** Returns the version that it installs. */
    public String version() {
        return MemberRelease.versionOf(members.get(0).to());
    }

    /** Returns it after its current step. */
    public Upgrade advanced() {
        UpgradeState last = rollback ? UpgradeState.ROLLED_BACK : UpgradeState.DONE;
        return with(position + 1 < steps.size() ? state : last, position + 1, actions, null);
    }

    public Upgrade waiting(Phrase why) {
        return with(state, position, actions, why);
    }

    public Upgrade acting(Phrase action) {
        return with(state, position, actions + 1, action);
    }

    public Upgrade paused(Phrase why) {
        return with(UpgradeState.PAUSED, position, actions, why);
    }

    public Upgrade resumed() {
        return with(UpgradeState.RUNNING, position, actions, null);
    }

    /** Returns the rollback: the members in reverse order, then the placement. */
    public Upgrade rollingBack(Phrase why, Map<String, String> restored) {
        List<UpgradeStep> back = new ArrayList<>();
        members.forEach(
                one ->
                        back.add(
                                0,
                                new UpgradeStep(UpgradeStepKind.RESTART, one.name(), one.from())));
        back.add(new UpgradeStep(UpgradeStepKind.RESTORE_PLACEMENT, null, null));
        return new Upgrade(
                id,
                UpgradeState.RUNNING,
                true,
                by,
                started,
                archive,
                soakMillis,
                members,
                restored,
                back,
                0,
                actions,
                null,
                why);
    }

    private Upgrade with(UpgradeState next, int index, int ordered, Phrase doing) {
        return new Upgrade(
                id,
                next,
                rollback,
                by,
                started,
                archive,
                soakMillis,
                members,
                placement,
                steps,
                index,
                ordered,
                doing,
                cause);
    }
}
