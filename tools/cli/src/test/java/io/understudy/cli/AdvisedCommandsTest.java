package io.understudy.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cli.text.CommandTexts;
import io.understudy.text.Messages;
import io.understudy.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** Parses every command in the texts of headlines and alarms with the real command line. */
class AdvisedCommandsTest {

    private static final Pattern HEADLINE =
            Pattern.compile(
                    "(what|why|next|moved|loss|risk|casting)\\..*|after-change.*"
                            + "|advice\\.(normal|both-active|standby-loading)");

    /** A command ends with its text, at a closing bracket, at the next command, or at CJK text. */
    private static final Pattern COMMAND = Pattern.compile("understudy ([ -%'-(*-~]+)");

    private static Map<String, String> texts(Locale locale) {
        Map<String, String> texts = new TreeMap<>(Phrase.texts(locale));
        texts.keySet().removeIf(key -> !key.startsWith("alarm."));
        Messages messages = Messages.in(locale);
        messages.keys().stream()
                .filter(HEADLINE.asMatchPredicate())
                .forEach(key -> texts.put(key, messages.text(key)));
        return texts;
    }

    private static List<String> commands(String text) {
        return COMMAND.matcher(text).results().map(found -> found.group(1).strip()).toList();
    }

    private static Optional<String> fault(String command) {
        if (command.matches(".*(\\b[A-Z]{3,}\\b.*|[.,;])")) {
            return Optional.of("it has a placeholder or punctuation");
        }
        if (command.matches("service (start|stop|restart|log) .*")
                && !command.contains(" --node ")) {
            return Optional.of("it names no node");
        }
        String[] words = command.replaceAll("\\{\\w+}", "1").split(" ");
        try {
            ParseResult parsed =
                    Main.commandLine(words, new Terminal(Map.of(), Locale.ROOT).console())
                            .parseArgs(words);
            while (parsed.hasSubcommand()) {
                parsed = parsed.subcommand();
            }
            return parsed.commandSpec().userObject() instanceof CommandGroup
                    ? Optional.of("it lacks a subcommand")
                    : Optional.empty();
        } catch (ParameterException e) {
            return Optional.of(e.getMessage());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "zh_CN", "zh_TW", "ko", "ja"})
    void everyAdvisedCommandParsesAndEqualsTheEnglishOne(String language) {
        Map<String, String> english = texts(Locale.ENGLISH);
        List<String> faults = new ArrayList<>();
        int found = 0;
        for (Map.Entry<String, String> text : texts(CommandTexts.locale(language)).entrySet()) {
            List<String> commands = commands(text.getValue());
            found += commands.size();
            if (!commands.equals(commands(english.get(text.getKey())))) {
                faults.add(text.getKey() + ": differs from English: " + commands);
            }
            for (String command : commands) {
                fault(command)
                        .ifPresent(why -> faults.add(text.getKey() + ": " + command + ": " + why));
            }
        }
        assertEquals(List.of(), faults);
        assertTrue(found > 30, "only " + found + " commands were found");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "service restart --node beta",
                "service start nms web",
                "status on beta",
                "explain INSTANCE",
                "explain nms.",
                "db"
            })
    void aCommandThatDoesNotRunAsPrintedIsFound(String command) {
        assertTrue(fault(command).isPresent());
    }
}
