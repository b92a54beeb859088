package io.understudy.storage.adoption;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Finds an AppArmor profile that would keep an adopted server from reading the node's files. */
public final class AppArmorCheck {
    private AppArmorCheck() {}

    /** Adds a problem with the missing rules. */
    public static void run(Inspection found, String program) throws IOException {
        Path data = found.layout().data();
        unprepared(Path.of("/"), Path.of(found.program(program)).toRealPath())
                .ifPresent(
                        profile ->
                                found.problem(
                                        "adopt.apparmor",
                                        program,
                                        profile,
                                        "/var/lib/understudy/** rwk, %1$s.*/ rw, %1$s.*/** rwk,"
                                                .formatted(data)));
    }

    /**
     * Returns the file name of the program's profile if it is enforced and has no rule for the
     * node.
     */
    static Optional<String> unprepared(Path root, Path program) {
        String profile = program.toString().substring(1).replace('/', '.');
        boolean enforced =
                read(root.resolve("sys/kernel/security/apparmor/profiles"))
                        .lines()
                        .anyMatch((program + " (enforce)")::equals);
        String rules =
                read(root.resolve("etc/apparmor.d/" + profile))
                        + read(root.resolve("etc/apparmor.d/local/" + profile));
        return enforced && !rules.contains("understudy") ? Optional.of(profile) : Optional.empty();
    }

    private static String read(Path file) {
        try {
            return Files.readString(file, ISO_8859_1);
        } catch (IOException withoutAppArmor) {
            return "";
        }
    }
}
