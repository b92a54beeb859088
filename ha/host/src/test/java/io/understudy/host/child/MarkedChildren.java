package io.understudy.host.child;

import io.understudy.host.process.EnclosureMaker;
import io.understudy.host.process.Spawner;
import java.nio.file.Path;

/** Children held together by marks, which every host that runs tests has. */
public final class MarkedChildren {

    private MarkedChildren() {}

    public static Children of(Path run, Spawner spawner, GuardLink guard) {
        return new Children(run, spawner, guard, EnclosureMaker.marks("node", run));
    }
}
