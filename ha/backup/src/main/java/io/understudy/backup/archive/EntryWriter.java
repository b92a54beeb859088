package io.understudy.backup.archive;

import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/** Writes named entries whose sizes need not be known in advance. */
public final class EntryWriter implements EntrySink {

    private final DataOutputStream out;

    /** The source of an entry. It may close the stream, which has no effect. */
    @FunctionalInterface
    public interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    public EntryWriter(OutputStream out) {
        this.out = new DataOutputStream(out);
    }

    @Override
    public void add(String name, Content content) throws IOException {
        content.writeTo(begin(name));
        end();
    }

    /** Begins an entry, and returns the stream for its content. */
    public OutputStream begin(String name) throws IOException {
        out.writeUTF(name);
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                if (length > 0) {
                    out.writeInt(length);
                    out.write(bytes, offset, length);
                }
            }
        };
    }

    /** Ends the entry that was begun. */
    public void end() throws IOException {
        out.writeInt(0);
    }

    /** Writes the end marker. */
    public void finish() throws IOException {
        out.writeUTF("");
        out.flush();
    }
}
