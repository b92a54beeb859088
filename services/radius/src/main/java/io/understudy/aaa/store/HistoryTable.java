package io.understudy.aaa.store;

import io.understudy.aaa.settings.RadiusKeys;
import io.understudy.part.settings.Setting;

/** The tables that grow with every session, login and command. */
public enum HistoryTable {
    ACCOUNTING("radacct", RadiusKeys.ACCOUNTING_DAYS),
    LOGINS("radpostauth", RadiusKeys.LOGIN_DAYS),
    COMMANDS("understudy_command", RadiusKeys.COMMAND_DAYS);

    private final String table;
    private final Setting key;

    HistoryTable(String table, Setting key) {
        this.table = table;
        this.key = key;
    }

    public String table() {
        return table;
    }

    /** Returns the setting for the number of days that its rows are kept. */
    public Setting key() {
        return key;
    }
}
