package io.understudy.storage.registry;

import io.understudy.os.process.Command;
import io.understudy.storage.mariadb.MariaDbInspection;

/** The tables of a site's MariaDB that can be converted to InnoDB before it is adopted. */
public enum TableConversion {
    MEMORY("engine = 'MEMORY'"),
    MYISAM(MariaDbInspection.CONVERTIBLE);

    private final String condition;

    TableConversion(String condition) {
        this.condition = condition;
    }

    /** Returns the command that converts them. */
    public Command command() {
        return MariaDbInspection.conversion(condition);
    }
}
