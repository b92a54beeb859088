package io.understudy.devices.visit;

import io.understudy.devices.intent.HiddenWord;
import io.understudy.devices.push.DeviceAccess;
import io.understudy.devices.push.DeviceKey;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.sshd.common.NamedFactory;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.digest.BuiltinDigests;
import org.apache.sshd.common.kex.BuiltinDHFactories;
import org.apache.sshd.common.keyprovider.KeyPairProvider;
import org.apache.sshd.common.util.security.SecurityUtils;
import org.apache.sshd.core.CoreModuleProperties;
import org.apache.sshd.server.Environment;
import org.apache.sshd.server.ExitCallback;
import org.apache.sshd.server.ServerBuilder;
import org.apache.sshd.server.SshServer;
import org.apache.sshd.server.channel.ChannelSession;
import org.apache.sshd.server.command.Command;
import org.apache.sshd.server.keyprovider.SimpleGeneratorHostKeyProvider;

/**
 * An emulator of a device with a shell behind SSH, on loopback: no image of a real one can run
 * here. It has the habits that real ones are known for, each to be switched on.
 */
abstract class EmulatedShell implements AutoCloseable {

    static final String USER = "ops";
    static final String PASSWORD = "Sw1tch-Pass";
    private static final int ECHO_PIECE = 32;

    static {
        // As in SshDoor: the setting is global, and this class may use SSHD first.
        SecurityUtils.setAPrioriDisabledProvider(SecurityUtils.BOUNCY_CASTLE, true);
    }

    /** Said at the login, before the first prompt. */
    volatile String banner = "";

    /** Printed after each prompt, as if somebody logged in elsewhere; until it is switched off. */
    volatile String logLine = "";

    /** So many lines, then it waits for a key; until it is switched off. 0 for never. */
    volatile int linesOfAPage;

    /** A command that is answered with nothing any more. */
    volatile String hangsAt = "none";

    /** A command that is taken and not done. */
    volatile String liesAt = "none";

    /** A command that ends every connection, and lets nobody in again. */
    volatile String diesAt = "none";

    /** A command that is refused. */
    volatile String refusesAt = "none";

    /** A command that is done, and ends its session before the answer. */
    volatile String disconnectsAt = "none";

    /** A command that asks something. */
    volatile String asksAt = "none";

    /** The time for which it may say nothing. */
    volatile Duration silence = Duration.ofSeconds(15);

    volatile Charset charset = StandardCharsets.UTF_8;

    /** Whether the server that it asks about administrators accepts them at this moment. */
    volatile BooleanSupplier acceptsLogins = () -> true;

    /**
     * Whether that server grants the right to configure. A session keeps the role it began with.
     */
    volatile BooleanSupplier grantsAdminRole = () -> true;

    /** Runs before each command. */
    volatile Consumer<String> beforeCommand = command -> {};

    /** All that was said to it. */
    final List<String> heard = new CopyOnWriteArrayList<>();

    private final SshServer server;
    private volatile boolean dead;

    EmulatedShell() {
        server = SshServer.setUpDefaultServer();
        CoreModuleProperties.TCP_NODELAY.set(server, true);
        server.setHost("127.0.0.1");
        server.setPort(0);
        SimpleGeneratorHostKeyProvider keys = new SimpleGeneratorHostKeyProvider();
        keys.setAlgorithm("EC");
        keys.setKeySize(256);
        server.setKeyPairProvider(keys);
        server.setPasswordAuthenticator(
                (user, password, session) ->
                        !dead
                                && acceptsLogins.getAsBoolean()
                                && user.equals(USER)
                                && password.equals(PASSWORD));
        server.setShellFactory(channel -> new Line());
    }

    /** One who is logged in. */
    interface Terminal {

        String prompt();

        /** Does a command, and returns what is printed. */
        String say(String line);

        /** Runs when the connection has ended. */
        default void closed() {}
    }

    abstract Terminal login();

    /** Leaves it only the algorithms of fifteen years ago. */
    void onlyOldAlgorithms() {
        server.setKeyExchangeFactories(
                NamedFactory.setUpTransformedFactories(
                        false,
                        List.of(BuiltinDHFactories.fromFactoryName("diffie-hellman-group1-sha1")),
                        ServerBuilder.DH2KEX));
    }

    EmulatedShell start() throws IOException {
        server.start();
        return this;
    }

    String hostKey() {
        KeyPairProvider keys = server.getKeyPairProvider();
        try {
            return KeyUtils.getFingerPrint(
                    BuiltinDigests.sha256, keys.loadKeys(null).iterator().next().getPublic());
        } catch (IOException | java.security.GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    DeviceAccess access(String kind) {
        return access(kind, hostKey(), false);
    }

    DeviceAccess access(String kind, String hostKey, boolean oldAlgorithms) {
        return new DeviceAccess(
                "floor-1",
                "127.0.0.1",
                server.getPort(),
                kind,
                new DeviceKey.ShellUser(
                        USER,
                        new HiddenWord(PASSWORD),
                        HiddenWord.NONE,
                        new HiddenWord("En4ble-Pass"),
                        hostKey,
                        oldAlgorithms),
                silence,
                charset);
    }

    @Override
    public void close() throws IOException {
        server.stop(true);
    }

    /** A terminal on a thread of its own: it echoes, pages and speaks when nobody has asked. */
    private final class Line implements Command, Runnable {

        private InputStream in;
        private OutputStream out;
        private ExitCallback exit;
        private Thread thread;
        private int echoed;
        private final boolean isAdmin = grantsAdminRole.getAsBoolean();

        @Override
        public void setInputStream(InputStream in) {
            this.in = in;
        }

        @Override
        public void setOutputStream(OutputStream out) {
            this.out = out;
        }

        @Override
        public void setErrorStream(OutputStream err) {
            // A terminal has one screen.
        }

        @Override
        public void setExitCallback(ExitCallback callback) {
            exit = callback;
        }

        @Override
        public void start(ChannelSession channel, Environment environment) {
            thread = new Thread(this, "emulated-line");
            thread.setDaemon(true);
            thread.start();
        }

        @Override
        public void destroy(ChannelSession channel) {
            thread.interrupt();
        }

        @Override
        public void run() {
            Terminal terminal = login();
            try {
                print(banner);
                print(terminal.prompt());
                StringBuilder line = new StringBuilder();
                for (int key = in.read(); key >= 0; key = in.read()) {
                    if (key != '\r') {
                        line.append((char) key);
                        if (!terminal.prompt().startsWith("Password")) {
                            echo((char) key);
                        }
                        continue;
                    }
                    print("\r\n");
                    String command = line.toString();
                    line.setLength(0);
                    if (!obey(terminal, command)) {
                        return;
                    }
                }
            } catch (IOException closed) {
                Thread.currentThread().interrupt();
            } finally {
                terminal.closed();
                exit.onExit(0);
            }
        }

        private boolean obey(Terminal terminal, String command) throws IOException {
            heard.add(command);
            beforeCommand.accept(command);
            if (!isAdmin && command.matches("system-view|configure terminal.*")) {
                print("Permission denied.\r\n" + terminal.prompt());
                return true;
            }
            if (command.startsWith(hangsAt)) {
                return in.read() >= 0;
            }
            if (command.startsWith(asksAt)) {
                print("This may take a while. Continue? [Y/N]:");
                return in.read() >= 0;
            }
            if (command.startsWith(refusesAt)) {
                print("Error: The operation failed.\r\n" + terminal.prompt());
                return true;
            }
            String answer = command.startsWith(liesAt) ? "" : terminal.say(command);
            if (command.startsWith(diesAt)) {
                dead = true;
                return false;
            }
            if (command.startsWith(disconnectsAt)) {
                return false;
            }
            page(answer);
            print(terminal.prompt());
            if (!logLine.isEmpty()) {
                print("\r\n" + logLine + "\r\n");
            }
            return true;
        }

        private void page(String answer) throws IOException {
            int printed = 0;
            for (String line : answer.lines().toList()) {
                if (linesOfAPage > 0 && ++printed % linesOfAPage == 0) {
                    print("  ---- More ----");
                    in.read();
                    print("\033[16D                \033[16D");
                }
                out.write((line + "\r\n").getBytes(charset));
            }
            out.flush();
        }

        /** Echoes in short pieces; a packet for each key would take most of the tests' time. */
        private void echo(char key) throws IOException {
            out.write(String.valueOf(key).getBytes(charset));
            if (++echoed % ECHO_PIECE == 0 || in.available() == 0) {
                out.flush();
            }
        }

        private void print(String text) throws IOException {
            out.write(text.getBytes(charset));
            out.flush();
        }
    }
}
