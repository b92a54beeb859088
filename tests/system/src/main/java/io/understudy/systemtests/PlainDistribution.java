package io.understudy.systemtests;

import io.understudy.testsupport.TestCache;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes a distribution whose {@code payara-micro.jar} starts the web module's {@code PlainNode}.
 * All of the product in it comes from the built distribution.
 */
final class PlainDistribution {

    private static final String MAIN_CLASS = "io.understudy.web.plain.PlainNode";

    /** The jars of the web module's tests that stand in for the app server. */
    private static final Pattern LIBRARIES =
            Pattern.compile(
                    "(jakarta\\.|jackson|snakeyaml|jersey|grizzly|hk2|aopalliance"
                            + "|javassist|osgi-resource|understudy-ejb.*-tests).*\\.jar");

    private PlainDistribution() {}

    static BuiltDistribution of(BuiltDistribution built) throws IOException {
        Path home = TestCache.entry("plain-node-" + built.jdk().feature(), to -> make(built, to));
        return new BuiltDistribution(home, built.jdk());
    }

    private static void make(BuiltDistribution built, Path home) throws IOException {
        Path server = Files.createDirectories(home.resolve("lib/server-" + built.jdk().payara()));
        for (String part :
                List.of("understudy.war", "config", "lib/cli", "lib/node", "lib/witness")) {
            Files.createSymbolicLink(home.resolve(part), built.home().resolve(part));
        }
        unpackWar(home, server);
        Path web = built.checkout().resolve("web/target");
        Files.copy(web.resolve("understudy-tests.jar"), server.resolve("plain-node.jar"));
        for (String entry :
                Files.readString(web.resolve("classpath")).strip().split(File.pathSeparator, -1)) {
            Path jar = Path.of(entry);
            if (LIBRARIES.matcher(jar.getFileName().toString()).matches()) {
                Files.copy(jar, server.resolve(jar.getFileName()));
            }
        }
        writeStartJar(server, home.resolve("lib/node"));
    }

    /** The classes go into a jar, because a class archive holds none from a directory. */
    private static void unpackWar(Path home, Path server) throws IOException {
        try (FileSystem war = FileSystems.newFileSystem(home.resolve("understudy.war"));
                FileSystem classes =
                        FileSystems.newFileSystem(
                                server.resolve("understudy-web.jar"),
                                Map.of("create", "true", "noCompression", "true"));
                Stream<Path> files = Files.walk(war.getPath("/"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String name = file.toString().substring(1);
                Path copy;
                if (name.startsWith("WEB-INF/classes/")) {
                    copy = classes.getPath(name.substring("WEB-INF/classes".length()));
                } else if (name.startsWith("WEB-INF/lib/")) {
                    copy = server.resolve(file.getFileName().toString());
                } else {
                    copy = home.resolve("webapp").resolve(name);
                }
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
            }
        }
    }

    private static void writeStartJar(Path server, Path nodeJars) throws IOException {
        List<Path> jars = new ArrayList<>();
        for (Path directory : List.of(server, nodeJars)) {
            try (Stream<Path> files = Files.list(directory)) {
                files.sorted().map(server::relativize).forEach(jars::add);
            }
        }
        Manifest manifest = new Manifest();
        Attributes main = manifest.getMainAttributes();
        main.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        main.put(Attributes.Name.MAIN_CLASS, MAIN_CLASS);
        main.put(
                Attributes.Name.CLASS_PATH,
                jars.stream().map(Path::toString).collect(Collectors.joining(" ")));
        new JarOutputStream(Files.newOutputStream(server.resolve("payara-micro.jar")), manifest)
                .close();
    }
}
