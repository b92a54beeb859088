package io.understudy.cli.node;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Enumeration;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;

/**
 * Payara Micro laid out for a quick start; the build runs it. As it is delivered it unpacks its 300
 * jars at every start, and loads from them what no class archive can hold.
 */
public final class ServerJars {

    /** The jar that starts it; all others lie beside it. */
    static final String START = "payara-micro.jar";

    private static final String INNER = "MICRO-INF/runtime/";

    /** System properties that it sets first of all. */
    private static final String SETTINGS = "MICRO-INF/payara-boot.properties";

    /** The server also looks its resource adapters up as resources, by their names alone. */
    private static final String ADAPTER = ".rar";

    /** Would now come before the first look at the network, and hide all IPv6 addresses. */
    private static final String IPV4_ONLY = "java.net.preferIPv4Stack";

    private ServerJars() {}

    /**
     * Lays out a distribution.
     *
     * @param arguments its directory and the whole WAR; then each jar of Payara Micro, followed by
     *     the name of its directory under {@code lib}
     */
    public static void main(String[] arguments) throws IOException {
        Distribution home = new Distribution(Path.of(arguments[0]));
        List<String> own =
                NodeJars.takeOut(Path.of(arguments[1]), home.war(), home.lib(NodeJars.DIRECTORY));
        for (int i = 2; i < arguments.length; i += 2) {
            unpack(Path.of(arguments[i]), home.lib(arguments[i + 1]), own);
        }
    }

    /**
     * @param nodeJars come after the app server's own, as they would in the WAR; except
     *     Understudy's, whose classes no other jar has
     */
    static void unpack(Path delivered, Path directory, List<String> nodeJars) throws IOException {
        Files.createDirectories(directory);
        List<String> inner = new ArrayList<>();
        List<JarEntry> own = new ArrayList<>();
        try (JarFile jar = new JarFile(delivered.toFile())) {
            for (Enumeration<JarEntry> all = jar.entries(); all.hasMoreElements(); ) {
                JarEntry entry = all.nextElement();
                String name = entry.getName();
                if (!name.startsWith(INNER)) {
                    own.add(entry);
                } else if (!entry.isDirectory()) {
                    inner.add(name.substring(INNER.length()));
                    copy(jar, entry, directory.resolve(inner.get(inner.size() - 1)));
                    if (name.endsWith(ADAPTER)) {
                        own.add(entry);
                    }
                }
            }
            inner.sort(null);
            nodeJars.forEach(name -> inner.add("../" + NodeJars.DIRECTORY + "/" + name));
            // Deployment looks up every class that a bean refers to, in one jar after the other.
            inner.sort(Comparator.comparing(name -> !name.contains("/understudy-")));
            Manifest manifest = new Manifest(jar.getManifest());
            Attributes main = manifest.getMainAttributes();
            main.put(Attributes.Name.MAIN_CLASS, main.getValue("Start-Class"));
            main.put(Attributes.Name.CLASS_PATH, String.join(" ", inner));
            writeStart(jar, own, manifest, directory.resolve(START));
        }
    }

    /** Keeps the time: a class archive fits jars of the same times only. */
    private static void copy(JarFile jar, JarEntry entry, Path file) throws IOException {
        try (InputStream in = jar.getInputStream(entry)) {
            Files.copy(in, file, StandardCopyOption.REPLACE_EXISTING);
        }
        FileTime time = entry.getLastModifiedTime();
        if (time != null) {
            Files.setLastModifiedTime(file, time);
        }
    }

    private static byte[] withoutIpv4Only(byte[] settings) {
        return new String(settings, StandardCharsets.ISO_8859_1)
                .lines()
                .filter(line -> !line.strip().startsWith(IPV4_ONLY))
                .collect(Collectors.joining("\n", "", "\n"))
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    private static void writeStart(
            JarFile jar, List<JarEntry> entries, Manifest manifest, Path file) throws IOException {
        try (OutputStream out = Files.newOutputStream(file);
                JarOutputStream start = new JarOutputStream(out, manifest)) {
            for (JarEntry entry : entries) {
                if (entry.getName().equals(JarFile.MANIFEST_NAME)) {
                    continue;
                }
                String name = entry.getName();
                start.putNextEntry(
                        new JarEntry(
                                name.startsWith(INNER) ? name.substring(INNER.length()) : name));
                try (InputStream in = jar.getInputStream(entry)) {
                    if (entry.getName().equals(SETTINGS)) {
                        start.write(withoutIpv4Only(in.readAllBytes()));
                    } else {
                        in.transferTo(start);
                    }
                }
            }
        }
        Files.setLastModifiedTime(file, Files.getLastModifiedTime(Path.of(jar.getName())));
    }
}
