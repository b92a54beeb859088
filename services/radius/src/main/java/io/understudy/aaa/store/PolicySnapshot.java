package io.understudy.aaa.store;

import io.understudy.aaa.policy.PolicyTables;
import io.understudy.aaa.policy.SecretCount;
import io.understudy.aaa.policy.UserTable;

/**
 * Devices, groups and users as of one moment.
 *
 * @param shared devices and groups, without rows of users
 */
record PolicySnapshot(ChangeLog.Position position, Shared shared, UserTable users) {

    /** The state before anything is loaded. */
    static final PolicySnapshot EMPTY = of(new PolicyTables(null, null, null, null, null, null));

    /** The small tables, which are always read whole. */
    record Shared(PolicyTables tables, SecretCount secrets) {}

    /** Returns a snapshot of rows whose position in the change log is not known. */
    static PolicySnapshot of(PolicyTables all) {
        PolicyTables tables =
                new PolicyTables(
                        all.nas(),
                        null,
                        null,
                        null,
                        all.radgroupcheck(),
                        all.radgroupreply(),
                        all.deviceGroups(),
                        all.usedRealms());
        return new PolicySnapshot(
                ChangeLog.Position.UNKNOWN,
                new Shared(tables, SecretCount.NONE),
                UserTable.of(all));
    }
}
