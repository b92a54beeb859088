package io.understudy.cli.setup;

import io.understudy.os.files.DurableFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Provides a member's systemd unit: the package's own if this installation has one, else a copy of
 * the template.
 *
 * @param local the administrator's units, /etc/systemd/system
 * @param packaged the units of packages
 */
record UnitFiles(Path local, Path packaged) {

    private static final String HOME = "Environment=UNDERSTUDY_HOME=";
    private static final String FILE = "Environment=UNDERSTUDY_FILE=";

    /** Makes the unit of the template's name start {@code installation} with {@code nodeFile}. */
    void install(Path template, Path installation, Path nodeFile) throws IOException {
        String unit = template.getFileName().toString();
        Path dropIn = local.resolve(unit + ".d").resolve("00-node-file.conf");
        Files.deleteIfExists(dropIn);
        List<String> shipped =
                Files.exists(packaged.resolve(unit))
                        ? Files.readAllLines(packaged.resolve(unit))
                        : List.of();
        if (!shipped.contains(HOME + installation)) {
            write(
                    local.resolve(unit),
                    Files.readAllLines(template).stream()
                            .map(line -> line.startsWith(HOME) ? HOME + installation : line)
                            .map(line -> line.startsWith(FILE) ? FILE + nodeFile : line)
                            .collect(Collectors.joining("\n", "", "\n")));
            return;
        }
        // A unit that an earlier set-up wrote would hide the packaged one.
        Files.deleteIfExists(local.resolve(unit));
        if (!shipped.contains(FILE + nodeFile)) {
            Files.createDirectories(dropIn.getParent());
            write(dropIn, "[Service]\n" + FILE + nodeFile + "\n");
        }
    }

    /** A unit that a power loss has emptied would keep the node from starting at boot. */
    private static void write(Path file, String text) throws IOException {
        DurableFile.replace(file, text.getBytes(StandardCharsets.UTF_8), DurableFile.READABLE);
    }
}
