package io.understudy.cli.packaging;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Finds the licence and notice files of a component. */
final class LicenceTexts {

    private static final Pattern NAME =
            Pattern.compile(
                    "(?i)(.*/)?[^/]*(licen[cs]e|notice|copying)[^/]*(?<!\\.class|\\.js|\\.html|\\.jar)");

    private LicenceTexts() {}

    /**
     * Returns all files below a directory, or the licence files of an archive that are not ours.
     */
    static List<String> in(Path place) throws IOException {
        List<String> texts = new ArrayList<>();
        if (Files.isDirectory(place)) {
            try (Stream<Path> files = Files.walk(place)) {
                for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                    texts.add(new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
                }
            }
            return texts;
        }
        try (ZipFile archive = new ZipFile(place.toFile())) {
            for (ZipEntry entry : Collections.list(archive.entries())) {
                if (NAME.matcher(entry.getName()).matches()
                        && !entry.getName().startsWith("WEB-INF/")) {
                    try (InputStream content = archive.getInputStream(entry)) {
                        texts.add(new String(content.readAllBytes(), StandardCharsets.UTF_8));
                    }
                }
            }
        }
        return texts;
    }
}
