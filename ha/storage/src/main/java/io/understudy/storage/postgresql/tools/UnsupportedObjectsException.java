package io.understudy.storage.postgresql.tools;

import java.util.List;

/** A database has objects that only pg_dump can dump. The message lists them. */
public final class UnsupportedObjectsException extends Exception {

    private static final long serialVersionUID = 1L;
    private static final int MAX_LISTED = 5;

    UnsupportedObjectsException(List<String> objects) {
        super(
                String.join(", ", objects.subList(0, Math.min(MAX_LISTED, objects.size())))
                        + (objects.size() > MAX_LISTED ? ", …" : ""));
    }
}
