package io.understudy.storage.mirror.block;

/** One connection to the other copy. Once it is broken, it stays so. Thread-safe. */
public interface Link {

    /** Blocks while the other side is behind. A broken link drops the message. */
    void send(Message message);
}
