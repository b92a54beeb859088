package io.understudy.storage.mirror.block;

import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Applies what the primary sends on one connection, in order. A catch-up is collected beside the
 * image and then applied whole, so the image is always in a state that the primary once had, or is
 * recorded as unusable. For one thread.
 *
 * <p>Small writes are held until the next flush, and are dropped with the connection. A failover
 * then shows all pages of an application's fsync or none. A disk does not promise that, but BIND's
 * journal, for one, is unreadable if only the first is written.
 */
public final class Standby {

    private final Copy copy;
    private final Link link;
    private final ByteBuffer room;
    private final List<Message> held = new ArrayList<>();
    private boolean welcomed;
    private boolean collecting;
    private boolean mayCollect;
    private volatile boolean following;

    /** The primary has another mirror than this usable copy, which has to be set aside first. */
    public static final class ForeignCopyException extends ProtocolException {
        private static final long serialVersionUID = 1;
    }

    /**
     * Greets the primary.
     *
     * @param mayCollect false if the last catch-up has run out of space
     */
    public Standby(Copy copy, Link link, long epoch, boolean mayCollect) throws IOException {
        this.copy = copy;
        this.link = link;
        this.mayCollect = mayCollect;
        this.room = copy.heldWrites().clear();
        copy.redo().discard();
        link.send(new Message(Message.Type.HELLO, epoch, copy.state().bytes()));
    }

    /** Returns whether it has caught up on this connection. Any thread. */
    public boolean isFollowing() {
        return following;
    }

    /** Returns whether writes go to the redo log now. */
    public boolean isCollecting() {
        return collecting;
    }

    /**
     * @throws ProtocolException if the connection has to end; the copy is intact then
     */
    public void receive(Message message) throws IOException {
        if (!welcomed
                && message.type() != Message.Type.WELCOME
                && message.type() != Message.Type.PING) {
            throw new ProtocolException(message.type() + " before the welcome");
        }
        if (message.type() != Message.Type.WRITE && message.type() != Message.Type.PING) {
            applyHeld();
        }
        switch (message.type()) {
            case WELCOME -> welcome(CopyState.read(message.data()));
            case COMPARE ->
                    link.send(
                            new Message(
                                    Message.Type.HASHES,
                                    message.number(),
                                    ByteBuffer.wrap(copy.hashes((int) message.number()))));
            case BEGIN -> begin(message.number());
            case WRITE -> write(message);
            case FLUSH -> {
                copy.sync();
                link.send(new Message(Message.Type.FLUSHED, message.number()));
            }
            case CHECKPOINT -> checkpoint(message);
            case GROW -> copy.grow(message.number());
            case PING -> showProgress();
            case HELLO, HASHES, FLUSHED, CHECKPOINTED, PONG ->
                    throw new ProtocolException(message.type() + " from the primary");
        }
    }

    private void showProgress() {
        link.send(new Message(Message.Type.PONG, 0));
    }

    private void welcome(CopyState primary) throws IOException {
        if (primary.identity() != copy.state().identity()) {
            if (copy.state().usable()) {
                throw new ForeignCopyException();
            }
            copy.reset(primary.identity());
        }
        copy.grow(primary.size());
        welcomed = true;
    }

    private void begin(long bytes) throws IOException {
        // The comparison has seen writes of the last connection, which the redo log will not have.
        copy.sync();
        collecting = copy.state().usable() && mayCollect && copy.redo().hasRoom(bytes);
        mayCollect = true;
        if (!collecting) {
            copy.update(now -> now.usable(false));
        }
    }

    private void write(Message message) throws IOException {
        int length = message.data().limit();
        if (collecting) {
            copy.redo().append(message);
        } else if (length <= room.remaining()) {
            ByteBuffer kept = room.slice(room.position(), length);
            room.put(message.data().slice(0, length));
            held.add(new Message(Message.Type.WRITE, message.number(), kept));
        } else {
            applyHeld();
            apply(message);
        }
    }

    private void applyHeld() throws IOException {
        for (Message write : held) {
            apply(write);
        }
        held.clear();
        room.clear();
    }

    private void apply(Message write) throws IOException {
        copy.ranges().hold(write.number(), write.data().limit(), false, () -> copy.apply(write));
    }

    private void checkpoint(Message message) throws IOException {
        long written = message.number();
        if (collecting) {
            copy.redo().append(message);
            copy.redo().commit();
            collecting = false;
            copy.applyRedoLog(this::showProgress);
        } else {
            copy.apply(message);
        }
        following = true;
        link.send(new Message(Message.Type.FLUSHED, written));
        link.send(new Message(Message.Type.CHECKPOINTED, copy.state().position()));
    }
}
