package io.understudy.backup.cluster;

import io.understudy.os.io.SegmentedOutput;
import io.understudy.os.io.Streams;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * Carries a directory's backup with its segments to the node that writes the archive. After the
 * first byte, each part is a length with its bytes, or one of the codes.
 */
final class SegmentStream extends SegmentedOutput {
    /** A backup without segments begins with 1. */
    private static final int FIRST_BYTE = 2;

    private static final int END = 0;
    private static final int CUT = -1;
    private static final int NAME = -2;

    /** So many fit into a request. */
    private static final int MAX_OFFERED = 20_000;

    private final DataOutputStream out;
    private final Set<UUID> known;

    SegmentStream(OutputStream stream, List<UUID> offered) throws IOException {
        out = new DataOutputStream(new BufferedOutputStream(stream, 64 << 10));
        known = Set.copyOf(offered);
        out.write(FIRST_BYTE);
    }

    /** Returns the segments that the sender need not read. */
    static List<UUID> offer(SegmentedOutput receiver) {
        return receiver.known().stream().limit(MAX_OFFERED).toList();
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        if (length > 0) {
            out.writeInt(length);
            out.write(bytes, offset, length);
        }
    }

    @Override
    public void cut() throws IOException {
        out.writeInt(CUT);
    }

    @Override
    public boolean reuse(UUID id) throws IOException {
        out.writeInt(NAME);
        out.writeUTF(id.toString());
        return known.contains(id);
    }

    @Override
    public Set<UUID> known() {
        return known;
    }

    void finish() throws IOException {
        out.writeInt(END);
        out.flush();
    }

    /** Reads such a stream, or the plain one of a node with the previous release. */
    static void receive(InputStream stream, List<UUID> offered, SegmentedOutput receiver)
            throws IOException {
        DataInputStream in = new DataInputStream(new BufferedInputStream(stream, 64 << 10));
        int first = in.readUnsignedByte();
        if (first != FIRST_BYTE) {
            receiver.write(first);
            in.transferTo(receiver);
            return;
        }
        Set<UUID> omitted = Set.copyOf(offered);
        OutputStream target = receiver;
        for (int code = in.readInt(); code != END; code = in.readInt()) {
            if (code == CUT) {
                receiver.cut();
                target = receiver;
            } else if (code == NAME) {
                UUID id = UUID.fromString(in.readUTF());
                target =
                        receiver.reuse(id) && !omitted.contains(id)
                                ? OutputStream.nullOutputStream()
                                : receiver;
            } else {
                Streams.copy(in, code, target);
            }
        }
        // A failure of the sender comes after the end.
        in.transferTo(OutputStream.nullOutputStream());
    }
}
