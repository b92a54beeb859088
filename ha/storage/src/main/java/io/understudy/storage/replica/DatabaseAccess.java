package io.understudy.storage.replica;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * How a service reaches a database of its instance.
 *
 * @param host the node's own address
 * @param passwordFile a file, readable by this node's user only, with the password of the role
 *     {@code name}; empty for an adopted server, whose accounts are the site's
 */
public record DatabaseAccess(String host, int port, String name, Optional<Path> passwordFile) {

    /** Returns the access to a site's own server. */
    public static DatabaseAccess adopted(DatabasePlace place) {
        return new DatabaseAccess(place.host(), place.port(), place.name(), Optional.empty());
    }

    /**
     * Returns the variables that tell a service about its databases: {@code
     * UNDERSTUDY_DATABASE_n_HOST}, {@code _PORT}, {@code _NAME}, {@code _USER} and {@code
     * _PASSWORD_FILE}, {@code n} counted from 1 in the order of the group file.
     */
    public static Map<String, String> environment(List<DatabaseAccess> databases) {
        Map<String, String> variables = new TreeMap<>();
        int number = 1;
        for (DatabaseAccess database : databases) {
            String prefix = "UNDERSTUDY_DATABASE_" + number++ + "_";
            variables.put(prefix + "HOST", database.host());
            variables.put(prefix + "PORT", Integer.toString(database.port()));
            variables.put(prefix + "NAME", database.name());
            if (database.passwordFile().isPresent()) {
                variables.put(prefix + "USER", database.name());
                variables.put(prefix + "PASSWORD_FILE", database.passwordFile().get().toString());
            }
        }
        return variables;
    }
}
