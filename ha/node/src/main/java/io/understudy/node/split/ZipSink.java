package io.understudy.node.split;

import io.understudy.storage.replica.DifferenceSink;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Writes each table as a CSV file into a directory of a ZIP archive. */
record ZipSink(ZipOutputStream zip, String directory) implements DifferenceSink {

    private static final Pattern UNSAFE = Pattern.compile("[\\p{Cntrl}/\\\\:*?\"<>|%]|^\\.");

    /** Percent-encodes what a file name cannot contain; different names stay different. */
    static String fileName(String name) {
        return UNSAFE.matcher(name)
                .replaceAll(found -> "%%%02X".formatted((int) found.group().charAt(0)));
    }

    @Override
    public long rowLimit() {
        return Long.MAX_VALUE;
    }

    @Override
    public void beginTable(String name) throws IOException {
        zip.putNextEntry(new ZipEntry(directory + "/" + fileName(name) + ".csv"));
    }

    @Override
    public void write(byte[] chunk, boolean startsLine) throws IOException {
        zip.write(chunk);
    }

    @Override
    public List<String> endTable() throws IOException {
        zip.closeEntry();
        return List.of();
    }
}
