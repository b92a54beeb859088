package io.understudy.cli.copy;

import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.cli.text.Wrapping;
import io.understudy.cluster.document.YamlDocument;
import io.understudy.core.copy.DbmanFile;
import io.understudy.text.TextDecoder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * {@code understudy config import dbman}: makes a group file of the settings of the replaced
 * system's copies. Standard output gets the file, standard error what could not be taken. No
 * password is written.
 */
@Command(name = "import")
public final class ImportCommand implements Callable<Integer> {

    private static final int WIDTH = 80;

    /** In Unicode's encodings a character has at most so many bytes. */
    private static final int BYTES = 4;

    private final Console console;

    @Spec private CommandSpec spec;

    /** Optional only so that a subcommand can take its place. */
    @Parameters(index = "0", arity = "0..1", paramLabel = "FILE", descriptionKey = "import.file")
    private Path file;

    @Option(names = "--instance", paramLabel = "NAME", defaultValue = "imc")
    private String instance;

    @Option(names = "--group", paramLabel = "NAME")
    private String group;

    @Option(names = "--nodes", paramLabel = "NODE", split = ",", defaultValue = "alpha,beta")
    private List<String> nodes;

    @Option(names = "--databases", paramLabel = "NAME", split = ",")
    private List<String> databases = List.of();

    /**
     * @param console where the group file goes
     */
    public ImportCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        if (file == null) {
            throw new CommandLine.MissingParameterException(
                    spec.commandLine(), spec.positionalParameters().get(0), "FILE");
        }
        DbmanFile.Import taken = DbmanFile.read(text(), databases);
        List<String> left = taken.left().stream().flatMap(l -> lines(l).stream()).toList();
        if (((List<?>) taken.instance().get("databases")).isEmpty()) {
            throw new Failure(
                    ExitCode.FAILED,
                    console.messages().text("import.nothing", file),
                    console.messages().text("import.nothing.next"),
                    left);
        }
        comment("import.check", file);
        comment("import.password");
        console.out().print(YamlDocument.write(tree(taken)));
        console.out().flush();
        if (!left.isEmpty()) {
            console.err().println(console.messages().text("import.left", file));
            left.forEach(line -> console.err().println("  " + line));
            console.err().flush();
        }
        return ExitCode.DONE;
    }

    private String text() {
        try {
            if (Files.size(file) <= (long) BYTES * DbmanFile.MOST_CHARACTERS) {
                String text = TextDecoder.lenient(Files.readAllBytes(file));
                if (text.length() <= DbmanFile.MOST_CHARACTERS) {
                    return text;
                }
            }
        } catch (IOException e) {
            throw console.failure(ExitCode.FAILED, "apply.unreadable", file);
        }
        throw console.failure(ExitCode.FAILED, "import.nothing", file);
    }

    private Map<String, Object> tree(DbmanFile.Import taken) {
        Map<String, Object> one = new LinkedHashMap<>();
        one.put("name", instance);
        one.putAll(taken.instance());
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("group", group == null ? instance : group);
        tree.put("nodes", nodes);
        tree.put("instances", List.of(one));
        return tree;
    }

    private static List<String> lines(DbmanFile.Left left) {
        String said = left.line() + ": " + left.key() + " " + left.why() + ".";
        return Wrapping.wrap(said, WIDTH - 2);
    }

    private void comment(String key, Object... arguments) {
        Wrapping.wrap(console.messages().text(key, arguments), WIDTH - 2)
                .forEach(line -> console.out().println("# " + line));
    }
}
