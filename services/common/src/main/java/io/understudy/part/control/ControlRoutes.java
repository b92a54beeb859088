package io.understudy.part.control;

import java.sql.SQLException;
import java.util.Optional;

/** The questions that a part answers, by method and first word of the path. */
public interface ControlRoutes {

    /** Answers one inquiry with something that becomes JSON, or with a text. */
    interface Route {
        Object answer(ControlRequest inquiry) throws SQLException, ServiceException;
    }

    /** Returns who answers; empty if there is no such question. */
    Optional<Route> route(String method, String word);
}
