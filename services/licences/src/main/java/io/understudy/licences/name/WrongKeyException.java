package io.understudy.licences.name;

import java.sql.SQLException;

/** The secrets in the database were encrypted with another key than this node's. */
public final class WrongKeyException extends SQLException {

    WrongKeyException() {
        super(
                "licences.key-file is not the key with which the database was begun: copy it from the other node");
    }
}
