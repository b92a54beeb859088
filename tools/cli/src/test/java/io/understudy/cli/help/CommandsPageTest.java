package io.understudy.cli.help;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.cli.ExitCode;
import io.understudy.cli.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * docs/reference/commands.md is the man page in Markdown. To rewrite it: {@code mvn -pl tools/cli
 * test -Dtest=CommandsPageTest -DargLine=-Dunderstudy.rewrite=true}.
 */
class CommandsPageTest {

    private static final Path PAGE = Path.of("../../docs/reference/commands.md");
    private static final String BEGIN = "<!-- computed: commands -->\n";
    private static final Pattern HEADING = Pattern.compile("(?m)^\\.S[HS] ");
    private static final Pattern ITEM = Pattern.compile("\\.TP\n(.*)\n(.*)");
    private static final Pattern NAME = Pattern.compile("[a-z-]+( [a-z-]+(?= |$))*");

    /** A heading of the man page, its first line, and its options or other items. */
    private record Section(String title, String summary, List<Item> items) {}

    private record Item(String name, String meaning) {
        String row() {
            return "| `%s` | %s |\n".formatted(name.replace("|", "\\|"), escape(meaning));
        }
    }

    @Test
    void thePageHasEveryCommandAndOption() throws IOException {
        String page = Files.readString(PAGE);
        String expected =
                page.substring(0, page.indexOf(BEGIN) + BEGIN.length())
                        + markdown(manPage())
                        + page.substring(page.indexOf("<!-- end -->"));
        if (Boolean.getBoolean("understudy.rewrite")) {
            Files.writeString(PAGE, expected);
        } else {
            assertEquals(expected, page, PAGE + " is stale: see this test's comment");
        }
    }

    private static List<Section> manPage() {
        Terminal terminal = new Terminal(Map.of(), Locale.ROOT);
        assertEquals(ExitCode.DONE, terminal.run("manual"), terminal.err());
        return HEADING.splitAsStream(terminal.out())
                .skip(1)
                .map(CommandsPageTest::section)
                .toList();
    }

    private static Section section(String source) {
        String[] lines = source.split("\n", -1);
        return new Section(
                lines[0].replace("\"", ""),
                plain(lines[1]),
                ITEM.matcher(source)
                        .results()
                        .map(item -> new Item(plain(item.group(1)), plain(item.group(2))))
                        .toList());
    }

    private static String markdown(List<Section> sections) {
        List<Section> commands =
                sections.stream().filter(s -> NAME.matcher(s.title()).lookingAt()).toList();
        List<Item> client =
                items(sections, "status").stream()
                        .filter(item -> item.name().matches("--(url|token-file|json)\\b.*"))
                        .toList();
        List<String> blocks = new ArrayList<>();
        blocks.add(
                commands.stream()
                        .map(CommandsPageTest::name)
                        .filter(name -> !name.contains(" "))
                        .sorted()
                        .map(name -> "[%s](#%s)".formatted(name, name))
                        .collect(Collectors.joining(" · ", "", "\n")));
        blocks.add("## Global options\n\n" + table("option", items(sections, "GLOBAL OPTIONS")));
        blocks.add("## Client options\n\n" + table("option", client));
        blocks.add("## Exit codes\n\n" + table("code", items(sections, "EXIT STATUS")));
        blocks.add("## Environment\n\n" + table("variable", items(sections, "ENVIRONMENT")));
        commands.forEach(command -> blocks.add(command(command, client)));
        return String.join("\n", blocks);
    }

    /** Most commands have all client options, so those are listed once. */
    private static String command(Section command, List<Item> client) {
        String name = name(command);
        List<Item> own = new ArrayList<>(command.items());
        boolean isClient = own.containsAll(client);
        if (isClient) {
            own.removeAll(client);
        }
        return "%s %s\n\n`understudy %s%s`: %s\n%s"
                .formatted(
                        name.contains(" ") ? "###" : "##",
                        name,
                        command.title(),
                        isClient ? " [CLIENT]" : "",
                        escape(command.summary()),
                        own.isEmpty() ? "" : "\n" + table("argument", own));
    }

    private static String name(Section command) {
        return NAME.matcher(command.title()).results().findFirst().orElseThrow().group();
    }

    private static List<Item> items(List<Section> sections, String title) {
        return sections.stream()
                .filter(section -> section.title().equals(title))
                .findFirst()
                .orElseThrow()
                .items();
    }

    private static String table(String heading, List<Item> items) {
        return "| %s | meaning |\n|---|---|\n".formatted(heading)
                + items.stream().map(Item::row).collect(Collectors.joining());
    }

    private static String plain(String roff) {
        return roff.replaceAll("\\\\(f[BIR]|&)", "").replace("\\-", "-").replace("\\e", "\\");
    }

    private static String escape(String text) {
        return text.replaceAll("[\\\\|*<`]", "\\\\$0");
    }
}
