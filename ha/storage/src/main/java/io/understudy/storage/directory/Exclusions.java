package io.understudy.storage.directory;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.core.config.files.ExcludePattern;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The paths that both nodes ignore. The standby takes the patterns from the active node. */
record Exclusions(List<ExcludePattern> patterns) {

    static final Exclusions NONE = new Exclusions(List.of());

    /** Returns whether a pattern matches this entry itself; the root is never excluded. */
    boolean matches(String path, boolean directory) {
        if (patterns.isEmpty() || path.isEmpty()) {
            return false;
        }
        String text = new String(path.getBytes(ISO_8859_1), UTF_8);
        return patterns.stream().anyMatch(pattern -> pattern.matches(text, directory));
    }

    /** Returns whether a pattern matches the entry, or a directory above it. */
    boolean covers(FileEntry entry) {
        boolean directory = entry.type() == FileEntry.Type.DIRECTORY;
        for (String path = entry.path(); !path.isEmpty(); path = FileNames.parent(path)) {
            if (matches(path, directory)) {
                return true;
            }
            directory = true;
        }
        return false;
    }

    void write(DataOutput out) throws IOException {
        out.writeByte(patterns.size());
        for (ExcludePattern pattern : patterns) {
            out.writeUTF(pattern.toString());
        }
    }

    static Exclusions read(DataInput in) throws IOException {
        List<ExcludePattern> patterns = new ArrayList<>();
        for (int left = in.readUnsignedByte(); left > 0; left--) {
            String text = in.readUTF();
            patterns.add(
                    ExcludePattern.parse(text)
                            .orElseThrow(() -> new IOException("unknown pattern " + text)));
        }
        return new Exclusions(patterns);
    }
}
