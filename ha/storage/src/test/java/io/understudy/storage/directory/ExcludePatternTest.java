package io.understudy.storage.directory;

import static io.understudy.storage.directory.Trees.sh;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.core.config.files.ExcludePattern;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A walk leaves out the same files as Git does. */
@Tag("full")
class ExcludePatternTest {

    private static final String PATTERNS =
            """
            *.log a.log /a.log log log/ /log/ log/* log/** **/log **/log/*.log d/*.log d/**/a.log
            d/*/a.log *.log.[0-9] *.log.[!0-9]* ?.log a*g a**g *a*a*b [*] d/log * ** /* */ [a-]* D
            """;

    @TempDir Path directory;

    @Test
    void excludesWhatGitIgnores() throws Exception {
        assumeTrue(!sh(directory, "command -v git || true").isEmpty(), "needs git");
        sh(
                directory,
                """
                git init -q --bare git; mkdir tree; cd tree; mkdir -p log/log d/e/f d/log
                touch a.log ab.log .log a.log.1 a.log.gz aaab aab.c '*' ./-x log/a.log log/log/b \\
                    d/a.log d/e/a.log d/e/log d/e/f/a.log d/log/x.log
                """);
        Path root = directory.resolve("tree");
        for (String pattern : PATTERNS.strip().split("\\s+", -1)) {
            Files.writeString(directory.resolve("patterns"), pattern);
            String expected =
                    sh(root, "git --git-dir=../git --work-tree=. ls-files -o -X ../patterns");
            assertEquals(expected.lines().sorted().toList(), walk(root, pattern), pattern);
        }
    }

    private static List<String> walk(Path root, String pattern) throws Exception {
        Exclusions exclusions =
                new Exclusions(List.of(ExcludePattern.parse(pattern).orElseThrow()));
        TreeScanner scanner = new TreeScanner(new FileTree(root, Clock.systemUTC()), exclusions);
        List<String> files = new ArrayList<>();
        for (Optional<FileEntry> one = scanner.next(); one.isPresent(); one = scanner.next()) {
            if (one.get().type() == FileEntry.Type.FILE) {
                files.add(one.get().path());
            }
        }
        return files.stream().sorted().toList();
    }
}
