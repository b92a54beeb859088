package io.understudy.node.face;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.view.PublishCheckView;

/** The {@code publish} section of instances. */
public interface Publishing {

    /**
     * Tests the prerequisites on both nodes now, which takes up to 20 s. Changes nothing.
     *
     * @throws RefusedException if there is no such instance, or it publishes nothing
     */
    PublishCheckView check(InstanceName instance) throws RefusedException;
}
