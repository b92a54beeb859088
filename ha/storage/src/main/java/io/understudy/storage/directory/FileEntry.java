package io.understudy.storage.directory;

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

    /**
     * Separates the group from the checksum of the extended attributes. With both in one field, a
     * release without extended attributes can read the index, and takes such an entry for changed.
     */
    private static final String AFTER_GROUP = "\0";

    enum Type {
        FILE,
        DIRECTORY,
        LINK
    }

    /** What is copied besides the content. Size and time are 0 unless it is a file. */
    record Attributes(
            long size,
            long modifiedNanos,
            int mode,
            String owner,
            String group,
            ExtendedAttributes extended) {

        Attributes withExtent(long newSize, long newModifiedNanos) {
            return new Attributes(newSize, newModifiedNanos, mode, owner, group, extended);
        }

        Attributes withAccess(int newMode, ExtendedAttributes newExtended) {
            return new Attributes(size, modifiedNanos, newMode, owner, group, newExtended);
        }
    }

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

    /**
     * Returns whether a file has certainly not been written since {@code earlier} was taken. The
     * extended attributes may differ: an account was renamed, or the index is an earlier release's.
     */
    boolean isUnchangedSince(FileEntry earlier) {
        return type == earlier.type
                && stamp.equals(earlier.stamp)
                && attributes.equals(
                        earlier.attributes.withAccess(
                                earlier.attributes.mode(), attributes.extended()));
    }

    boolean hasInodeOf(FileEntry other) {
        return type == other.type && stamp.inode() == other.stamp.inode();
    }

    /** Returns whether owner, group, mode and extended attributes are equal. */
    boolean hasAccessOf(FileEntry other) {
        return attributes.withExtent(0, 0).equals(other.attributes.withExtent(0, 0));
    }

    boolean isSameFile(FileEntry other) {
        return hasInodeOf(other) && hasAccessOf(other);
    }

    boolean hasContentOf(FileEntry other) {
        return type == other.type && content.equals(other.content);
    }

    FileEntry withContent(String newContent, long checkedAt) {
        return new FileEntry(path, type, attributes, stamp, newContent, checkedAt, replicated);
    }

    FileEntry withPath(String value) {
        return new FileEntry(value, type, attributes, stamp, content, checkedMillis, replicated);
    }

    FileEntry withContentOf(FileEntry other) {
        return withContent(other.content, other.checkedMillis);
    }

    FileEntry withAttributes(Attributes value) {
        return new FileEntry(path, type, value, stamp, content, checkedMillis, replicated);
    }

    FileEntry withSize(long size) {
        return withAttributes(attributes.withExtent(size, attributes.modifiedNanos()));
    }

    FileEntry withExtended(ExtendedAttributes extended) {
        return withAttributes(attributes.withAccess(attributes.mode(), extended));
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
        String extended = attributes.extended().checksum();
        out.writeUTF(attributes.group() + (extended.isEmpty() ? "" : AFTER_GROUP + extended));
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
                readAttributes(in),
                new Stamp(in.readLong(), in.readLong()),
                in.readUTF(),
                in.readLong(),
                in.readBoolean());
    }

    private static Attributes readAttributes(DataInput in) throws IOException {
        long size = in.readLong();
        long modifiedNanos = in.readLong();
        int mode = in.readUnsignedShort();
        String owner = in.readUTF();
        String[] group = in.readUTF().split(AFTER_GROUP, 2);
        return new Attributes(
                size,
                modifiedNanos,
                mode,
                owner,
                group[0],
                group.length == 1
                        ? ExtendedAttributes.NONE
                        : ExtendedAttributes.ofChecksum(group[1]));
    }
}
