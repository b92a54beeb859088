package io.understudy.cli.node;

import io.understudy.os.files.DurableFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * A node's jars of plain Java, taken out of the WAR for Payara Micro. On the app server's class
 * path they come from its class archive; in the WAR each start would copy them twice and search
 * every class for annotations.
 */
final class NodeJars {

    /** Their directory under {@code lib}. */
    static final String DIRECTORY = "node";

    private static final String INNER = "WEB-INF/lib/";

    /** The app server finds beans and jobs only inside the application. */
    private static final Pattern WITH_BEANS = Pattern.compile("understudy-(ejb|batch)\\b.*");

    private NodeJars() {}

    /**
     * Writes the WAR without these jars, and the jars into a directory of their own. They get the
     * present time: by that a class archive of an earlier build is known to be stale.
     *
     * @return the names of the jars, in order
     */
    static List<String> takeOut(Path whole, Path war, Path directory) throws IOException {
        clear(directory);
        List<String> names = new ArrayList<>();
        try (ZipFile from = new ZipFile(whole.toFile());
                ZipOutputStream rest = new ZipOutputStream(Files.newOutputStream(war))) {
            for (ZipEntry entry : Collections.list(from.entries())) {
                try (InputStream in = from.getInputStream(entry)) {
                    if (isPlain(entry.getName())) {
                        String name = entry.getName().substring(INNER.length());
                        Files.copy(in, directory.resolve(name));
                        names.add(name);
                    } else {
                        ZipEntry copy = new ZipEntry(entry.getName());
                        copy.setTime(entry.getTime());
                        rest.putNextEntry(copy);
                        in.transferTo(rest);
                    }
                }
            }
        }
        names.sort(null);
        return names;
    }

    /**
     * Writes the EAR of a package, which has only its parts. The same parts give the same bytes.
     */
    static void assembleEar(Distribution parts, Path ear) throws IOException {
        try (ZipOutputStream outer = new ZipOutputStream(Files.newOutputStream(ear));
                ZipFile war = new ZipFile(parts.war().toFile())) {
            // The jars are compressed already.
            outer.setLevel(Deflater.NO_COMPRESSION);
            outer.putNextEntry(undated("META-INF/application.xml"));
            Files.copy(parts.earDescriptor(), outer);
            outer.putNextEntry(undated(parts.war().getFileName().toString()));
            ZipOutputStream whole = new ZipOutputStream(outer);
            whole.setLevel(Deflater.NO_COMPRESSION);
            for (ZipEntry entry : Collections.list(war.entries())) {
                whole.putNextEntry(undated(entry.getName()));
                try (InputStream in = war.getInputStream(entry)) {
                    in.transferTo(whole);
                }
            }
            for (Path jar : parts.jars(DIRECTORY)) {
                whole.putNextEntry(undated(INNER + jar.getFileName()));
                Files.copy(jar, whole);
            }
            whole.finish();
        }
    }

    private static ZipEntry undated(String name) {
        ZipEntry entry = new ZipEntry(name);
        entry.setTimeLocal(LocalDateTime.of(2026, 1, 1, 0, 0));
        return entry;
    }

    private static boolean isPlain(String entry) {
        return entry.startsWith(INNER)
                && entry.endsWith(".jar")
                && !WITH_BEANS.matcher(entry.substring(INNER.length())).matches();
    }

    private static void clear(Path directory) throws IOException {
        for (Path jar : DurableFile.list(Files.createDirectories(directory))) {
            Files.delete(jar);
        }
    }
}
