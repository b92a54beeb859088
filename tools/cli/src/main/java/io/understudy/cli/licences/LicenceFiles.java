package io.understudy.cli.licences;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.os.files.DurableFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads and saves the files that are carried between a pair and its licence issuer. */
record LicenceFiles(Console console) {

    static final String API = "/api/v1/licences/";

    /** No request may be larger. */
    private static final int MAX_BYTES = 1 << 20;

    /** Reads a file, or standard input for {@code -}. */
    byte[] read(Path file) {
        try (InputStream in =
                file.toString().equals("-") ? System.in : Files.newInputStream(file)) {
            byte[] content = in.readNBytes(MAX_BYTES + 1);
            if (content.length > MAX_BYTES) {
                throw console.failure(ExitCode.FAILED, "licences.large", file);
            }
            return content;
        } catch (IOException e) {
            throw console.failure(ExitCode.FAILED, "licences.unreadable", file, e);
        }
    }

    /** Refuses a directory before codes are used for a file that could not be saved there. */
    void requireWritable(Path directory) {
        if (!Files.isDirectory(directory) || !Files.isWritable(directory)) {
            throw console.failure(ExitCode.FAILED, "licences.directory", directory);
        }
    }

    /** Saves a signed file of a response under its own name, and returns its path. */
    Path save(JsonNode signed, Path directory) {
        Path file = directory.resolve(Path.of(signed.path("name").asText()).getFileName());
        try {
            DurableFile.replace(
                    file.toAbsolutePath(),
                    signed.path("text").asText().getBytes(StandardCharsets.UTF_8),
                    DurableFile.READABLE);
            return file.normalize();
        } catch (IOException e) {
            throw console.failure(ExitCode.FAILED, "licences.unwritable", file, e);
        }
    }
}
