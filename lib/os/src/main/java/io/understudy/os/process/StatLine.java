package io.understudy.os.process;

import java.io.FileInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The kernel's line about a process or one of its threads: proc_pid_stat(5). */
public final class StatLine {

    /** The numbers of fields in the manual. */
    public static final int PARENT = 4;

    static final int SESSION = 6;
    public static final int START = 22;

    /** 52 numbers of at most 20 digits, and a name; the kernel gives it in one piece. */
    private static final int LONGEST = 2048;

    private final String[] afterName;

    private StatLine(String[] afterName) {
        this.afterName = afterName;
    }

    /** Reads a file named {@code stat}; empty if what it tells of has ended. */
    public static Optional<StatLine> read(String file) {
        // Plain reading costs half of what java.nio does, for some hundred processes at a time.
        try (FileInputStream in = new FileInputStream(file)) {
            byte[] bytes = new byte[LONGEST];
            int length = in.read(bytes);
            if (length <= 0) {
                return Optional.empty();
            }
            String line = new String(bytes, 0, length, StandardCharsets.ISO_8859_1);
            // The command's name is in parentheses and may itself hold blanks and parentheses.
            String afterName = line.substring(line.lastIndexOf(')') + 2);
            return Optional.of(new StatLine(afterName.split(" ")));
        } catch (IOException gone) {
            return Optional.empty();
        }
    }

    static Optional<StatLine> of(long pid) {
        return read("/proc/" + pid + "/stat");
    }

    char state() {
        return afterName[0].charAt(0);
    }

    /** Returns a field by its number in the manual, where the state is the third. */
    public long field(int number) {
        return Long.parseLong(afterName[number - 3]);
    }
}
