package io.understudy.node.face;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.timing.Timers;
import java.util.List;
import java.util.Optional;

/** The groups of the cluster: shown, and changed as a whole or in their nodes. */
public interface Groups {

    /** Returns the configuration in force. */
    ConfigurationView configuration();

    /**
     * Returns one group of it.
     *
     * @throws RefusedException if there is none of that name
     */
    GroupTree tree(String group) throws RefusedException;

    /**
     * Returns the tree of a group file as it is written, whatever rules it breaks; null if the text
     * says nothing. Nothing is changed.
     *
     * @throws InvalidConfigurationException if the text is no YAML
     */
    Object written(String document) throws InvalidConfigurationException;

    /**
     * Returns the configurations that were in force before, as far as this node learned them, the
     * newest first; 32 at most.
     */
    List<FormerConfiguration> formerConfigurations();

    /**
     * Makes the groups as {@code document} says, all or nothing. An enabled built-in service that
     * it omits is kept, with a notice.
     *
     * @param document the group file (YAML)
     * @param by who asked, for the event log
     * @param dryRun true: only tells the difference
     * @param expectedVersion the version that the caller saw; the apply is refused with {@link
     *     ErrorCode#CONFIGURATION_CHANGED} if another is in force; empty: whatever is in force
     * @throws InvalidConfigurationException if the document breaks a rule; nothing was changed
     * @throws RefusedException if it is not possible now; nothing was changed, except with {@link
     *     ErrorCode#OUTCOME_UNKNOWN}: then look at the version in force
     */
    ApplyView apply(String document, String by, boolean dryRun, Optional<String> expectedVersion)
            throws InvalidConfigurationException, RefusedException;

    /** As {@link #apply}, but removes an enabled service that the document omits. */
    ApplyView applyServiceChange(
            String document, String by, boolean dryRun, Optional<String> expectedVersion)
            throws InvalidConfigurationException, RefusedException;

    /** As {@link #apply}, with the document of a kept version. A cold standby accepts it too. */
    ApplyView rollBack(String version, String by, boolean dryRun, Optional<String> expectedVersion)
            throws InvalidConfigurationException, RefusedException;

    /** Returns at most 32 versions, the current one first. May wait 2 s for each other node. */
    List<ConfigurationRevision> revisions();

    /**
     * Compares two versions.
     *
     * @param from empty for the version before {@code to}
     * @throws RefusedException with {@link ErrorCode#NOT_FOUND} if one is not kept
     */
    ConfigurationDiff diff(Optional<String> from, String to) throws RefusedException;

    /**
     * Takes a pair apart: one node keeps the group's instances and serves them alone, by choice;
     * the other stops its copies and sets them aside. Waits for a majority, at most 10 s.
     *
     * @param keep which one, and it must serve all of them; empty: the one that does
     * @param by who asked, for the event log
     * @throws RefusedException if it is not possible now; nothing was changed, except with {@link
     *     ErrorCode#OUTCOME_UNKNOWN}: then look at the version in force
     */
    ShapeView unpair(String group, Optional<NodeName> keep, String by)
            throws InvalidConfigurationException, RefusedException;

    /**
     * Makes a group that stands alone a pair again; the second copy is made from then on. Waits for
     * a majority, at most 10 s.
     *
     * @param joining the node that joins; must be heard
     * @param home whether it becomes the home node
     * @param by who asked, for the event log
     * @throws InvalidConfigurationException if the rules of group files forbid it
     * @throws RefusedException as {@link #unpair}
     */
    ShapeView pair(String group, NodeName joining, boolean home, String by)
            throws InvalidConfigurationException, RefusedException;

    /** Returns whether the configuration in force names {@code instance}. Never blocks. */
    boolean knows(InstanceName instance);

    /**
     * Returns if an instance may be changed by way of this node. It may not where this node stands
     * by for cold databases that another one serves: its console is for viewing. What makes this
     * node active, or protects, is no change. {@link #apply} and {@link Services#service} ask by
     * themselves. Never blocks.
     *
     * @throws RefusedException with {@link ErrorCode#STANDBY_VIEWS}, naming the node to ask
     */
    void requireChangeable(InstanceName instance) throws RefusedException;

    /** Returns the timers in force of the instance's group; empty if none such is configured. */
    Optional<Timers> timers(InstanceName instance);
}
