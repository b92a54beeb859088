package io.understudy.node.face;

import io.understudy.core.view.InfoView;

/** This node in the fields of the health-monitor pairs. */
public interface Infos {

    /** Returns high availability in the fields of the health-monitor pairs. */
    InfoView haInfo();

    /**
     * Returns the server in the fields of the health-monitor pairs. May look at many files: takes
     * up to a second or so with large databases.
     */
    InfoView serverInfo();
}
