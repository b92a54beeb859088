package io.understudy.core.config.group;

/** What happens to an instance's processes when its lease runs out. */
public enum LeaseLoss {
    /** They are frozen, and resume if no other node has served meanwhile. */
    FREEZE,
    /** They are killed. */
    KILL
}
