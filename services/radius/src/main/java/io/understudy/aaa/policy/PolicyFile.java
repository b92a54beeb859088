package io.understudy.aaa.policy;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DatabindException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Devices and users from a file in YAML, for sites and trials without a database. */
public final class PolicyFile {

    private static final ObjectMapper YAML =
            new ObjectMapper(new YAMLFactory())
                    .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    private static final Pattern PLACE =
            Pattern.compile("in 'reader', line ([0-9]{1,9}), column [0-9]+:");

    private final Path file;
    private String read = "";

    public PolicyFile(Path file) {
        this.file = file;
    }

    /**
     * Returns the rows if the file has changed since the last call.
     *
     * @throws IOException if it cannot be read or is not understood; the message says where and
     *     never quotes
     */
    public Optional<PolicyTables> changed() throws IOException {
        // Two changes may fall into one tick of the file system's clock.
        BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
        String state = now.lastModifiedTime() + " " + now.size() + " " + now.fileKey();
        if (state.equals(read)) {
            return Optional.empty();
        }
        read = state;
        try {
            return Optional.of(YAML.readValue(file.toFile(), PolicyTables.class));
        } catch (JsonProcessingException e) {
            // The parser's own words quote the line, and a secret may be in it.
            throw new IOException(file + place(e) + ": " + kind(e));
        }
    }

    /** The parser is where its last good token began; what it says of a mistake knows better. */
    private static String place(JsonProcessingException e) {
        int line = e.getLocation() == null ? 0 : e.getLocation().getLineNr();
        Matcher place = PLACE.matcher(e.getOriginalMessage());
        while (place.find()) {
            line = Integer.parseInt(place.group(1));
        }
        return line < 1 ? "" : ", line " + line;
    }

    private static String kind(JsonProcessingException e) {
        if (e.getOriginalMessage().contains("YAML document exceeds the limit")) {
            return "the file is larger than 3 MB; keep this many users in a database (database.addresses)";
        }
        if (e instanceof UnrecognizedPropertyException) {
            return "there or in the line before is a key that is not known";
        }
        return e instanceof DatabindException && !(e.getCause() instanceof JsonProcessingException)
                ? "a value is of another kind than its key wants"
                : "this is not valid YAML; check the previous line too";
    }
}
