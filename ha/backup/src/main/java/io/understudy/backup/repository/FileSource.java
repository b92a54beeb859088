package io.understudy.backup.repository;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongConsumer;

/** Makes files of a repository available on this host. */
public interface FileSource {
    /**
     * Fetches files, and leaves out those that do not exist. Blocks.
     *
     * @param into a directory for downloads
     * @param progress is told 0 while the download is alive
     * @return the directory to which the names are relative: {@code into}, or the repository itself
     */
    Path fetch(List<String> names, Path into, LongConsumer progress) throws IOException;
}
