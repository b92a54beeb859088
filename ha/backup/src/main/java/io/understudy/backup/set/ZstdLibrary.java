package io.understudy.backup.set;

import com.github.luben.zstd.util.Native;
import io.understudy.text.Failure;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.File;
import java.util.List;

/** Loads Zstandard's native code, also on a host whose temporary directory is mounted noexec. */
public final class ZstdLibrary {

    private ZstdLibrary() {}

    public static void load() throws PhrasedIOException {
        List<String> directories =
                List.of(System.getProperty("java.io.tmpdir"), System.getProperty("user.home"), ".");
        LinkageError last = null;
        for (String directory : directories) {
            try {
                Native.load(new File(directory));
                return;
            } catch (LinkageError e) {
                last = e;
            }
        }
        throw new PhrasedIOException(
                new Failure(
                        Phrase.of("backup.no-zstd", String.join(", ", directories)),
                        Phrase.of("backup.no-zstd.next")),
                last);
    }
}
