package io.understudy.node.files;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * A file, directory or symbolic link of a replicated directory.
 *
 * @param path a byte string, relative to the root; empty for the root itself
 * @param content a file's SHA-256 or a link's target; empty if there is none, or none yet
 * @param checkedMillis when the checksum was computed
 * @param replicated whether the other node has or had this content
 */
record FileEntry(
        String path,
        Type type,
        Attributes attributes,
        Stamp stamp,
        String content,
        long checkedMillis,
        boolean replicated) {

    enum Type {
        FILE,
        DIRECTORY,
        LINK
    }

    /** What is copied besides the content. Size and time are 0 unless it is a file. */
    record Attributes(long size, long modifiedNanos, int mode, String owner, String group) {}

    /** Changes with every local write; means nothing on the other node. */
    record Stamp(long inode, long changedNanos) {

        /** Matches no file, so the file is read again. */
        static final Stamp UNKNOWN = new Stamp(0, 0);

        /** A second write within the file system's time resolution leaves the times unchanged. */
        static final Duration RESOLUTION = Duration.ofMillis(1100);

        long changedMillis() {
            return TimeUnit.NANOSECONDS.toMillis(changedNanos);
        }
    }

    /** Returns whether a file has certainly not been written since {@code earlier} was taken. */
    boolean isUnchangedSince(FileEntry earlier) {
        return type == earlier.type
                && stamp.equals(earlier.stamp)
                && attributes.equals(earlier.attributes);
    }

    boolean hasContentOf(FileEntry other) {
        return type == other.type && content.equals(other.content);
    }

    FileEntry withContent(String newContent, long checkedAt) {
        return new FileEntry(path, type, attributes, stamp, newContent, checkedAt, replicated);
    }

    FileEntry withStamp(Stamp newStamp) {
        return new FileEntry(path, type, attributes, newStamp, content, checkedMillis, replicated);
    }

    FileEntry withReplicated(boolean value) {
        return new FileEntry(path, type, attributes, stamp, content, checkedMillis, value);
    }

    void write(DataOutput out) throws IOException {
        out.writeUTF(path);
        out.writeByte(type.ordinal());
        out.writeLong(attributes.size());
        out.writeLong(attributes.modifiedNanos());
        out.writeShort(attributes.mode());
        out.writeUTF(attributes.owner());
        out.writeUTF(attributes.group());
        out.writeLong(stamp.inode());
        out.writeLong(stamp.changedNanos());
        out.writeUTF(content);
        out.writeLong(checkedMillis);
        out.writeBoolean(replicated);
    }

    static FileEntry read(DataInput in) throws IOException {
        String path = in.readUTF();
        int type = in.readUnsignedByte();
        if (type >= Type.values().length) {
            throw new IOException("unknown file type " + type);
        }
        return new FileEntry(
                path,
                Type.values()[type],
                new Attributes(
                        in.readLong(),
                        in.readLong(),
                        in.readUnsignedShort(),
                        in.readUTF(),
                        in.readUTF()),
                new Stamp(in.readLong(), in.readLong()),
                in.readUTF(),
                in.readLong(),
                in.readBoolean());
    }
}
