package io.understudy.devices.speak;

import io.understudy.devices.intent.HiddenWord;
import io.understudy.devices.push.DeviceAccess;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.sshd.client.channel.ChannelShell;
import org.apache.sshd.client.session.ClientSession;

/**
 * A device's shell: one command, one prompt. Each method blocks until the device has answered, or
 * has been silent for {@link DeviceAccess#silence}, or the time of the whole visit is over. For one
 * thread.
 */
public final class DeviceShell implements AutoCloseable {

    private static final Pattern MORE =
            Pattern.compile("(?i)-{1,4} ?(?:more|\\(more(?: \\d+%)?\\)) ?-{1,4}[^\\n]{0,70}$");
    private static final Pattern QUESTION =
            Pattern.compile("(?:\\?|\\[[^\\]\\n]*\\]:?|\\([^)\\n]*/[^)\\n]*\\)[?:]?|:) ?$");

    /** The role of a firewall in a redundant pair. It precedes the prompt, and may change. */
    private static final Pattern ROLE = Pattern.compile("^(?:RBM|HRP)_[A-Z](?=[<\\[])");

    private static final int MOST_PAGES = 20_000;
    private static final int MOST_ANSWERS = 10;
    private static final int SLOW_FACTOR = 5;
    private static final int END = 1_000;
    private static final int COLUMNS = 511;
    private static final int NAME_IN_PROMPTS = 16;
    private static final int LINES_OF_A_REFUSAL = 6;
    private static final long NANOS = 1_000_000;
    private static final int LOOKS_AT_THE_PROMPT = 8;

    /** After it a device that has begun to answer an empty command is taken to have said all. */
    private static final long PAUSE_MILLIS = 200;

    /** After it a prompt without an echo, or before a log line, is believed. */
    private static final long LONG_PAUSE_MILLIS = 1_500;

    /** After it a last line that looks like a question is one. */
    private static final long QUESTION_MILLIS = 3_000;

    private final DeviceAccess device;
    private final ClientSession session;
    private final ChannelShell channel;
    private final ShellOutput output;
    private final ShellManner manner;
    private final ShellTroubles troubles;
    private final long beganNanos = System.nanoTime();
    private final long endNanos;
    private OutputStream input;
    private Pattern prompt;
    private String lastPrompt = "";
    private boolean atPrompt = true;
    private boolean passwordChangeOffered;

    private DeviceShell(
            DeviceAccess device,
            ClientSession session,
            ChannelShell channel,
            ShellManner manner,
            List<HiddenWord> secrets,
            long endNanos) {
        this.device = device;
        this.session = session;
        this.channel = channel;
        this.manner = manner;
        troubles = new ShellTroubles(device, secrets, manner.hidden());
        this.endNanos = endNanos;
        output = new ShellOutput(device.charset());
    }

    /**
     * Opens a shell and learns its prompt.
     *
     * @param secrets are left out of every message
     * @param endNanos when the visit is over, by {@link System#nanoTime}
     */
    public static DeviceShell open(
            SshDoor door,
            DeviceAccess device,
            ShellManner manner,
            List<HiddenWord> secrets,
            long endNanos)
            throws DeviceTroubleException {
        ClientSession session = door.open(device);
        try {
            ChannelShell channel = session.createShellChannel();
            channel.setUsePty(true);
            channel.setPtyType("vt100");
            channel.setPtyColumns(COLUMNS);
            channel.setPtyLines(0);
            channel.setRedirectErrorStream(true);
            DeviceShell shell =
                    new DeviceShell(device, session, channel, manner, secrets, endNanos);
            channel.setOut(shell.output);
            channel.open().verify(device.silence());
            shell.input = channel.getInvertedIn();
            shell.learnPrompt();
            return shell;
        } catch (IOException e) {
            session.close(true);
            throw new ShellTroubles(device, secrets, manner.hidden())
                    .noShell(String.valueOf(e.getMessage()));
        } catch (DeviceTroubleException | RuntimeException e) {
            session.close(true);
            throw e;
        }
    }

    /**
     * Learns the prompt from the device: what stands on the last line twice in a row after an empty
     * command. Banners may look like prompts, but do not come again; those that wait for a key get
     * one.
     */
    private void learnPrompt() throws DeviceTroubleException {
        settle();
        String before = "";
        for (int i = 0; i < LOOKS_AT_THE_PROMPT; i++) {
            answerAtLogin();
            String line = lastWords();
            if (!line.isEmpty() && line.equals(before)) {
                if (CommonQuestions.isChoice(line)) {
                    throw troubles.asksAtLogin(line);
                }
                prompt = pattern(line);
                lastPrompt = line;
                return;
            }
            before = line;
        }
        throw troubles.noPrompt(before);
    }

    /** Answers the last line of the login dialogue, with an empty line if it asks nothing known. */
    private void answerAtLogin() throws DeviceTroubleException {
        String line = requireDecoded(lastWords());
        String text = output.end(END);
        if (CommonQuestions.forcesPasswordChange(line)) {
            throw troubles.passwordExpired(line);
        }
        // An empty line that was sent too early makes a device ask again, in shorter words.
        passwordChangeOffered |= CommonQuestions.offersPasswordChange(text);
        boolean declines = passwordChangeOffered && CommonQuestions.isChoice(line);
        passwordChangeOffered &= !declines;
        output.clear();
        send(declines ? "n" : answerFor(text).orElse(""));
        try {
            settle();
        } catch (DeviceTroubleException e) {
            throw declines && output.isEnded() ? troubles.passwordExpired(line) : e;
        }
    }

    /**
     * Waits until the device has said something, and then nothing for a moment. The line end that
     * comes back is the terminal's echo: a shell that starts slowly has not said anything yet.
     */
    private void settle() throws DeviceTroubleException {
        long began = System.nanoTime();
        int seen = 0;
        do {
            if (!await(seen, device.silence().toMillis())) {
                throw troubles.hangs("", (System.nanoTime() - began) / NANOS / 1000);
            }
            do {
                seen = output.length();
            } while (await(seen, PAUSE_MILLIS));
        } while (lastWords().isEmpty());
    }

    private Pattern pattern(String line) throws DeviceTroubleException {
        String shown = line.strip();
        if (manner.prompt().isEmpty()) {
            return Pattern.compile(Pattern.quote(shown));
        }
        Matcher found =
                Pattern.compile(manner.prompt().replace("{name}", "(?<name>.+)")).matcher(shown);
        if (!found.matches()) {
            throw troubles.otherPrompt(shown);
        }
        String name = found.group("name");
        // Some devices shorten a long name as soon as something stands behind it.
        String quoted =
                name.codePointCount(0, name.length()) <= NAME_IN_PROMPTS
                        ? Pattern.quote(name)
                        : Pattern.quote(
                                        name.substring(
                                                0, name.offsetByCodePoints(0, NAME_IN_PROMPTS)))
                                + ".{0,"
                                + (name.length() - NAME_IN_PROMPTS)
                                + "}?";
        return Pattern.compile(manner.prompt().replace("{name}", "(?:" + quoted + ")"));
    }

    /** Returns the prompt as it was shown last. */
    public String lastPrompt() {
        return lastPrompt;
    }

    /** Returns whether the last command ended at a prompt, so that another can be sent. */
    public boolean isAtPrompt() {
        return atPrompt;
    }

    /** Returns whether the prompt is one of a kind, given as its pattern with {@code {name}}. */
    public boolean isPrompt(String kind) {
        return Pattern.matches(kind.replace("{name}", ".+"), lastPrompt);
    }

    /**
     * Runs a command and returns what it prints.
     *
     * @throws DeviceTroubleException also if the device refuses it, or answers in another encoding
     */
    public String run(String command) throws DeviceTroubleException {
        // A refusal is short; what a long answer has further down is not said about the command.
        return requireAccepted(command, ask(command), LINES_OF_A_REFUSAL);
    }

    /** Runs a commit or a save, which may be silent for longer and report its error at the end. */
    public void runSlow(String command) throws DeviceTroubleException {
        String answer = ask(command, device.silence().multipliedBy(SLOW_FACTOR));
        requireAccepted(command, answer, Integer.MAX_VALUE);
    }

    private String requireAccepted(String command, String answer, int lines)
            throws DeviceTroubleException {
        requireDecoded(answer);
        for (String line : answer.lines().limit(lines).toList()) {
            if (matches(manner.denials(), line)) {
                throw troubles.notAllowed(command, line);
            }
            if (matches(manner.refusals(), line)) {
                throw troubles.refused(command, answer);
            }
        }
        return answer;
    }

    /** Returns the last answer if it is in the device's encoding, and so may be used and stored. */
    public String requireDecoded(String answer) throws DeviceTroubleException {
        if (output.isGarbled(answer)) {
            throw ShellTroubles.otherEncoding(device);
        }
        return answer;
    }

    private static boolean matches(List<Pattern> patterns, String line) {
        return patterns.stream().anyMatch(pattern -> pattern.matcher(line).matches());
    }

    /** Returns whether an answer says that the command is not known or not allowed. */
    public boolean isRefusal(String answer) {
        return answer.lines()
                .limit(LINES_OF_A_REFUSAL)
                .anyMatch(
                        line ->
                                matches(manner.refusals(), line)
                                        || matches(manner.denials(), line));
    }

    /** Runs a command that may be refused, and returns what the device says to it. */
    public String ask(String command) throws DeviceTroubleException {
        return ask(command, device.silence());
    }

    /** Runs a command for which the device may be silent for longer than for others. */
    public String ask(String command, Duration silence) throws DeviceTroubleException {
        atPrompt = false;
        output.clear();
        send(command);
        awaitPrompt(command, silence, prompt.asMatchPredicate());
        atPrompt = true;
        return answerTo(command);
    }

    /**
     * Runs a command whose result may be printed after the next prompt.
     *
     * @return the first line that matches {@code result} or refuses the command; empty if none came
     *     in time
     */
    public Optional<String> awaitResult(String command, Pattern result, Duration timeout)
            throws DeviceTroubleException {
        atPrompt = false;
        output.clear();
        send(command);
        long until = System.nanoTime() + timeout.toNanos();
        Optional<String> found = Optional.empty();
        int seen = 0;
        while (found.isEmpty() && System.nanoTime() - until < 0) {
            if (await(seen, PAUSE_MILLIS)) {
                seen = output.length();
            } else {
                found =
                        output.text()
                                .lines()
                                .filter(line -> result.matcher(line).matches() || isRefusal(line))
                                .findFirst();
            }
        }
        ask("");
        return found;
    }

    /**
     * Raises the level: a command, and the password if the device asks for one.
     *
     * @param question the pattern of that question
     */
    public void enable(String command, Pattern question, HiddenWord password)
            throws DeviceTroubleException {
        output.clear();
        send(command);
        awaitPrompt(
                command,
                device.silence(),
                line -> prompt.matcher(line).matches() || question.matcher(line).find());
        if (question.matcher(lastLine(output.end(END))).find()) {
            output.clear();
            send(password.word());
            awaitPrompt(
                    "",
                    device.silence(),
                    line -> prompt.matcher(line).matches() || question.matcher(line).find());
            if (question.matcher(lastLine(output.end(END))).find()) {
                // The question again means that the password is wrong.
                throw troubles.wrongPassword(command);
            }
        }
    }

    private void send(String line) throws DeviceTroubleException {
        if (line.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("a command has a control character");
        }
        type(line + "\r");
    }

    private void type(String keys) throws DeviceTroubleException {
        try {
            input.write(encode(device, keys));
            input.flush();
        } catch (IOException e) {
            throw troubles.cut();
        }
    }

    /** Refuses what the encoding lacks: it would be sent as a question mark. */
    static byte[] encode(DeviceAccess device, String text) throws DeviceTroubleException {
        if (!device.charset().newEncoder().canEncode(text)) {
            throw ShellTroubles.otherEncoding(device);
        }
        return text.getBytes(device.charset());
    }

    /** Waits for the end of an answer, and turns pages and answers questions on the way. */
    private void awaitPrompt(String command, Duration silence, Predicate<String> isEnd)
            throws DeviceTroubleException {
        long began = System.nanoTime();
        long heard = began;
        int seen = 0;
        int answered = 0;
        int pages = 0;
        int answers = 0;
        while (true) {
            if (await(seen, PAUSE_MILLIS)) {
                heard = System.nanoTime();
                seen = output.length();
            }
            long silent = (System.nanoTime() - heard) / NANOS;
            String line = lastLine(output.end(END));
            String shown = withoutRole(line);
            if (isEnd.test(shown) && (silent >= LONG_PAUSE_MILLIS || isEchoed(command))) {
                lastPrompt = shown;
                return;
            }
            Optional<String> answer =
                    seen > answered ? answerFor(output.endAfter(answered, END)) : Optional.empty();
            if (seen > answered && MORE.matcher(line).find()) {
                if (++pages > MOST_PAGES) {
                    throw troubles.tooMuch(command);
                }
                answered = seen;
                type(" ");
            } else if (answer.isPresent()) {
                if (++answers > MOST_ANSWERS) {
                    throw troubles.asks(command, line);
                }
                answered = output.length();
                send(answer.get());
            } else if (silent >= LONG_PAUSE_MILLIS) {
                String words = lastWords();
                if (isEnd.test(words)) {
                    lastPrompt = words;
                    return;
                }
                if (silent >= QUESTION_MILLIS && QUESTION.matcher(line).find()) {
                    throw troubles.asks(command, line);
                }
                if (silent >= silence.toMillis()) {
                    throw troubles.hangs(command, (System.nanoTime() - began) / NANOS / 1000);
                }
            }
        }
    }

    /** Returns the answer to a known question that ends on the last line of the text. */
    private Optional<String> answerFor(String text) {
        String line = lastLine(text);
        int lineStart = text.length() - line.length();
        return Stream.of(manner.answers(), CommonQuestions.ANSWERS)
                .flatMap(answers -> answers.entrySet().stream())
                .filter(
                        one ->
                                one.getKey().matcher(line).find()
                                        || one.getKey()
                                                .matcher(text)
                                                .results()
                                                .anyMatch(found -> found.end() > lineStart))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    private boolean await(int than, long millis) throws DeviceTroubleException {
        long left = (endNanos - System.nanoTime()) / NANOS;
        boolean more;
        try {
            more = left > 0 && output.awaitMore(than, Math.min(millis, left));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw troubles.tooLate(seconds());
        }
        if (output.isFull()) {
            throw troubles.tooMuch("");
        }
        if (!more && output.isEnded()) {
            throw troubles.cut();
        }
        if (left <= 0) {
            throw troubles.tooLate(seconds());
        }
        return more;
    }

    /** Returns for how long the device has been spoken to. */
    private long seconds() {
        return (System.nanoTime() - beganNanos) / NANOS / 1000;
    }

    /** A prompt that comes before the command's echo belongs to the command before. */
    private boolean isEchoed(String command) {
        return squeeze(output.text()).contains(squeeze(command));
    }

    /** Returns what stands between the echo and the prompt, without lines that came unasked. */
    private String answerTo(String command) {
        String text = manner.noise().matcher(output.text()).replaceAll("");
        String[] lines = text.split("\n", -1);
        StringBuilder echo = new StringBuilder();
        int first = 0;
        for (int i = 0; i < lines.length; i++) {
            // A long command may be echoed on several lines.
            echo.append(squeeze(lines[i]));
            if (echo.indexOf(squeeze(command)) >= 0) {
                first = i + 1;
                break;
            }
        }
        int last = lines.length - 1;
        while (last > first && lines[last].isBlank()) {
            last--;
        }
        return String.join("\n", Arrays.asList(lines).subList(Math.min(first, last), last));
    }

    private static String squeeze(String text) {
        return text.replaceAll("\\s+", "");
    }

    private static String lastLine(String text) {
        return text.substring(text.lastIndexOf('\n') + 1);
    }

    /** Returns the last line, without what came unasked after it. */
    private String lastWords() {
        String end = manner.noise().matcher(output.end(END)).replaceAll("");
        return withoutRole(lastLine(end.stripTrailing()));
    }

    private static String withoutRole(String line) {
        return ROLE.matcher(line.strip()).replaceFirst("");
    }

    @Override
    public void close() {
        channel.close(true);
        session.close(true);
    }
}
