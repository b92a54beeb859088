package io.understudy.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The commands in the manual, the console, all texts, scripts and examples exist, with their
 * options.
 */
class QuotedCommandsTest {
    /** Ends at a quotation mark, punctuation, a shell operator, CJK text or the next command. */
    private static final Pattern QUOTED =
            Pattern.compile(
                    "(?:(?:(?<![\\w/.-])|bin/)understudy|program \\+ \") ([a-z](?:(?!understudy |[.:] )[\\w ./:=@{}$%+-])*)");

    /**
     * Daemons as units and group files name them, the package, lines for FRR and BIND, and a verb
     * that is filled in.
     */
    private static final Pattern EXEMPT =
            Pattern.compile(
                    "(witness|presence) --config .*|package|(permit|name) .*|service \\{.*");

    /** Scripts have no extension. The demo builds the commands that it prints in Java. */
    private static final Pattern SHIPPED =
            Pattern.compile(
                    ".*(/[^./]+|/demo/.*\\.java|\\.(md|properties|m?js|html|sh|ya?ml|json|service|spec|cfg))");

    private static final Pattern WORD_LIST =
            Pattern.compile("(?<=\\[)['\"]?understudy['\"]?(, ['\"]?[a-z-]+['\"]?(?=[,\\]]))+");

    private static final CommandLine TREE =
            CommandTree.build(new Terminal(Map.of(), Locale.ROOT).console());

    private static boolean isCurrent(String quoted) {
        CommandLine command = TREE;
        List<String> words =
                new ArrayList<>(List.of(quoted.replaceAll("[ .:]+$", "").split(" +", -1)));
        while (!words.isEmpty() && command.getSubcommands().containsKey(words.get(0))) {
            command = command.getSubcommands().get(words.remove(0));
        }
        CommandSpec spec = command.getCommandSpec();
        boolean needsVerb = spec.usageMessage().synopsisSubcommandLabel().equals("COMMAND");
        return EXEMPT.matcher(quoted).matches()
                || (!(needsVerb && !words.isEmpty() && words.get(0).matches("[a-z][a-z-]*"))
                        && words.stream()
                                .filter(word -> word.matches("--[a-z].*"))
                                .map(word -> word.replaceFirst("=.*", ""))
                                .allMatch(
                                        name ->
                                                spec.optionsMap().containsKey(name)
                                                        || spec.negatedOptionsMap()
                                                                .containsKey(name)));
    }

    @Test
    void everyQuotedCommandIsCurrent() throws IOException {
        List<String> faults = new ArrayList<>();
        int found = 0;
        for (Path file : files()) {
            for (MatchResult match : QUOTED.matcher(text(file)).results().toList()) {
                found++;
                if (!isCurrent(match.group(1))) {
                    faults.add(file.getFileName() + ": " + match.group(1));
                }
            }
        }
        assertEquals(List.of(), faults);
        assertTrue(found > 1_000, "only " + found + " commands were found");
    }

    /** Joins continued lines, and the words of a command that is written as a list. */
    private static String text(Path file) throws IOException {
        return WORD_LIST
                .matcher(Files.readString(file).replace("\\\n", ""))
                .replaceAll(list -> list.group().replaceAll("['\",]", ""));
    }

    private static List<Path> files() throws IOException {
        List<Path> files = new ArrayList<>();
        for (String top :
                List.of(
                        "README.md",
                        "docs",
                        "lib",
                        "ha",
                        "ejb",
                        "batch",
                        "web",
                        "tools",
                        "services",
                        "bin/understudy",
                        "config")) {
            Files.walkFileTree(
                    Path.of("../..", top),
                    new SimpleFileVisitor<>() {
                        @Override
                        public FileVisitResult preVisitDirectory(
                                Path directory, BasicFileAttributes attributes) {
                            return directory
                                            .getFileName()
                                            .toString()
                                            .matches("target|test|node_modules")
                                    ? FileVisitResult.SKIP_SUBTREE
                                    : FileVisitResult.CONTINUE;
                        }

                        @Override
                        public FileVisitResult visitFile(
                                Path file, BasicFileAttributes attributes) {
                            if (SHIPPED.matcher(file.toString()).matches()) {
                                files.add(file);
                            }
                            return FileVisitResult.CONTINUE;
                        }
                    });
        }
        return files;
    }

    @ParameterizedTest
    @ValueSource(strings = {"hold nms", "witness add", "backup recover", "status --jsn"})
    void anOutdatedOrWrongCommandIsFound(String quoted) {
        assertFalse(isCurrent(quoted));
    }
}
