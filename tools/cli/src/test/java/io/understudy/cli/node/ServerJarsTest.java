package io.understudy.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerJarsTest {

    private static final String SETTINGS = "MICRO-INF/payara-boot.properties";

    @TempDir private Path directory;

    private Path delivered() throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, "some.Unpacker");
        manifest.getMainAttributes().putValue("Start-Class", "some.Server");
        manifest.getMainAttributes().putValue("Add-Opens", "java.base/java.lang");
        Path file = directory.resolve("delivered.jar");
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file), manifest)) {
            for (String name :
                    new String[] {
                        "MICRO-INF/runtime/b.jar", "MICRO-INF/runtime/a.rar", "MICRO-INF/domain/x"
                    }) {
                jar.putNextEntry(new JarEntry(name));
                jar.write(name.getBytes(StandardCharsets.UTF_8));
            }
            jar.putNextEntry(new JarEntry(SETTINGS));
            jar.write("a=1\njava.net.preferIPv4Stack=true\nb=2\n".getBytes(StandardCharsets.UTF_8));
        }
        return file;
    }

    @Test
    void theInnerJarsLieBesideTheOneThatNamesThem() throws IOException {
        Path server = directory.resolve("server");
        ServerJars.unpack(delivered(), server, List.of("a.jar"));
        assertEquals("MICRO-INF/runtime/a.rar", Files.readString(server.resolve("a.rar")));
        try (JarFile start = new JarFile(server.resolve(ServerJars.START).toFile())) {
            Attributes main = start.getManifest().getMainAttributes();
            assertEquals("some.Server", main.getValue(Attributes.Name.MAIN_CLASS));
            assertEquals("a.rar b.jar ../node/a.jar", main.getValue(Attributes.Name.CLASS_PATH));
            assertEquals("java.base/java.lang", main.getValue("Add-Opens"));
            assertNotNull(start.getEntry("MICRO-INF/domain/x"));
            assertNull(start.getEntry("MICRO-INF/runtime/b.jar"));
            assertNull(start.getEntry("b.jar"));
            assertNotNull(start.getEntry("a.rar"), "a resource adapter is found by its name");
        }
    }

    @Test
    void addressesOfBothKindsAreSeen() throws IOException {
        Path server = directory.resolve("server");
        ServerJars.unpack(delivered(), server, List.of("a.jar"));
        try (JarFile start = new JarFile(server.resolve(ServerJars.START).toFile());
                InputStream in = start.getInputStream(start.getEntry(SETTINGS))) {
            assertEquals("a=1\nb=2\n", new String(in.readAllBytes(), StandardCharsets.UTF_8));
        }
    }
}
