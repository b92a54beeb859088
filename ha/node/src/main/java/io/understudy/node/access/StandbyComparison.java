package io.understudy.node.access;

import io.understudy.core.instance.InstanceName;
import io.understudy.text.Phrase;
import java.util.Optional;

/** Compares the replicated data of an instance between its nodes. */
public interface StandbyComparison {

    /** Blocks until the comparison ends. Returns the difference or the error; empty if equal. */
    Optional<Phrase> compare(InstanceName instance, String by) throws InterruptedException;
}
