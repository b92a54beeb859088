package io.understudy.storage.adoption;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AppArmorCheckTest {
    private static final Path MYSQLD = Path.of("/usr/sbin/mysqld");

    @TempDir Path root;

    private void write(String name, String text) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        Files.writeString(root.resolve(name), text);
    }

    @Test
    void onlyAnEnforcedProfileWithoutTheRulesIsAProblem() throws IOException {
        assertEquals(Optional.empty(), AppArmorCheck.unprepared(root, MYSQLD));
        write("sys/kernel/security/apparmor/profiles", "/usr/sbin/mysqld (complain)\n");
        assertEquals(Optional.empty(), AppArmorCheck.unprepared(root, MYSQLD));
        write(
                "sys/kernel/security/apparmor/profiles",
                "lsb_release (enforce)\n/usr/sbin/mysqld (enforce)\n");
        assertEquals(Optional.of("usr.sbin.mysqld"), AppArmorCheck.unprepared(root, MYSQLD));
        write("etc/apparmor.d/local/usr.sbin.mysqld", "/var/lib/understudy/** rwk,\n");
        assertEquals(Optional.empty(), AppArmorCheck.unprepared(root, MYSQLD));
    }
}
