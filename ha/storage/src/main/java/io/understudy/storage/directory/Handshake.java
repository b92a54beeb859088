package io.understudy.storage.directory;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/**
 * The first message of a connection, from the active node.
 *
 * @param path the directory as the group file names it
 * @param origin see {@link DirectoryState}
 */
record Handshake(String instance, String path, long epoch, String origin) {

    private static final int VERSION = 1;

    void write(DataOutput out) throws IOException {
        out.writeInt(VERSION);
        out.writeUTF(instance);
        out.writeUTF(path);
        out.writeLong(epoch);
        out.writeUTF(origin);
    }

    static Handshake read(DataInput in) throws IOException {
        int version = in.readInt();
        if (version != VERSION) {
            throw new IOException("unknown file replication protocol " + version);
        }
        return new Handshake(in.readUTF(), in.readUTF(), in.readLong(), in.readUTF());
    }
}
