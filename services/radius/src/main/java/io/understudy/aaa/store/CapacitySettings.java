package io.understudy.aaa.store;

import io.understudy.aaa.policy.UserLimit;
import io.understudy.aaa.settings.RadiusKeys;
import io.understudy.part.settings.PartFile;
import java.util.EnumMap;
import java.util.Map;

/**
 * The settings that bound memory and tables.
 *
 * @param retentionDays a table without an entry keeps its rows forever
 * @param warningMegabytes the size from which such a table is reported
 */
public record CapacitySettings(
        UserLimit users, Map<HistoryTable, Integer> retentionDays, int warningMegabytes) {

    /**
     * Reads the settings.
     *
     * @throws IllegalArgumentException if a value is out of range
     */
    public static CapacitySettings read(PartFile file) {
        Map<HistoryTable, Integer> days = new EnumMap<>(HistoryTable.class);
        for (HistoryTable table : HistoryTable.values()) {
            file.optionalNumber(table.key()).ifPresent(kept -> days.put(table, kept));
        }
        int users = file.number(RadiusKeys.MAX_USERS);
        return new CapacitySettings(
                UserLimit.forHeap(users, Runtime.getRuntime().maxMemory()),
                Map.copyOf(days),
                file.number(RadiusKeys.TABLE_WARNING));
    }
}
