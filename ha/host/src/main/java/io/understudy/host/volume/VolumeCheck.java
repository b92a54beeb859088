package io.understudy.host.volume;

import io.understudy.host.child.Children;
import io.understudy.host.load.HostLoad;
import io.understudy.host.process.Helper;
import io.understudy.host.process.Launch;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes a small file to a volume and forces it to the disk, again and again, by a process of its
 * own: what hangs is that process, nothing here. There is never more than one; while it hangs
 * nothing is asked of it. This node itself never touches the volume.
 */
final class VolumeCheck implements AutoCloseable {

    /**
     * Free space first: it is known even where writing hangs. The file is new each time, and as
     * large as the largest page of the databases we know: one that cannot grow by a page cannot be
     * written, even where a smaller file finds room. All of them say on the one output why they
     * failed: a volume may become read-only between any two.
     */
    private static final String SCRIPT =
            "exec 2>&1; umask 077; f=$1/.understudy-$2; while read -r what; do bad=0; if [ \"$what\" = space ];"
                    + " then stat -f -c 'space %S %b %f %a' -- \"$1\" || bad=1; fi; if [ $bad = 0 ];"
                    + " then dd if=/dev/zero of=\"$f\" bs=16384 count=1 conv=fsync || bad=1; rm -f --"
                    + " \"$f\" || bad=1; fi; echo \"end $bad\"; done";

    private static final Pattern END = Pattern.compile("(?m)^end ([01])$");
    private static final Pattern WORDS = Pattern.compile("(?:dd|stat|rm): .*");
    private static final Pattern SPACE = Pattern.compile("space (\\d+) (\\d+) (\\d+) (\\d+)");

    /** What dd says of its write; it was seen up to a tick later. */
    private static final Pattern TOOK = Pattern.compile("copied, ([0-9.e+-]+) s");

    /** Space is looked at so often, and while something is wrong each time. */
    private static final long SPACE_EVERY = Duration.ofSeconds(5).toNanos();

    private final String directory;
    private final String mark;
    private final Duration interval;
    private final Duration patience;
    private final Children children;
    private final Executor workers;
    private final LongSupplier nanos;

    private Optional<Helper> helper = Optional.empty();
    private boolean beginning;
    private boolean asked;
    private boolean closed;
    private long begun;
    private long next;
    private long nextSpace;
    private volatile VolumeState state = VolumeState.UNKNOWN;

    /**
     * @param mark keeps the files of several nodes on one volume apart
     * @param interval from the begin of a check to the next
     * @param patience how long a check may take before the volume counts as hanging
     * @param workers fork; a fork takes milliseconds
     */
    VolumeCheck(
            String directory,
            String mark,
            Duration interval,
            Duration patience,
            Children children,
            Executor workers,
            LongSupplier nanos) {
        this.directory = directory;
        this.mark = mark;
        this.interval = interval;
        this.patience = patience;
        this.children = children;
        this.workers = workers;
        this.nanos = nanos;
        this.next = nanos.getAsLong();
        this.nextSpace = next;
    }

    String directory() {
        return directory;
    }

    VolumeState state() {
        return state;
    }

    /** Takes in what has ended and begins what is due; never blocks. */
    synchronized void tick() {
        long now = nanos.getAsLong();
        if (beginning || closed) {
            return;
        }
        if (asked && !answered(now)) {
            if (now - begun > HostLoad.THIS_HOST.extend(patience).toNanos()) {
                bad(Phrase.of("host.write-hangs", directory), false, state.usedPercent());
            }
            return;
        }
        if (now - next >= 0) {
            next = now + interval.toNanos();
            begin();
        }
    }

    private void begin() {
        if (helper.filter(h -> !h.hasEnded()).isPresent()) {
            ask();
            return;
        }
        beginning = true;
        try {
            workers.execute(this::fork);
        } catch (RejectedExecutionException full) {
            beginning = false;
        }
    }

    private void fork() {
        Optional<Helper> started = Optional.empty();
        Optional<Phrase> problem = Optional.empty();
        try {
            started = Optional.of(children.help(launch()));
        } catch (IOException e) {
            problem = Optional.of(Phrase.cause(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        synchronized (this) {
            beginning = false;
            helper = started;
            if (closed) {
                close();
            } else if (started.isPresent()) {
                ask();
            }
            problem.ifPresent(p -> bad(p, false, OptionalInt.empty()));
        }
    }

    private Launch launch() {
        return new Launch(
                "the check of volume " + directory,
                List.of("/bin/sh", "-c", SCRIPT, "sh", directory, mark),
                Map.of("LC_ALL", "C"),
                false,
                Path.of("/"),
                Path.of("/dev/null"),
                Optional.empty());
    }

    private void ask() {
        begun = nanos.getAsLong();
        boolean space = begun - nextSpace >= 0 || state.problem().isPresent();
        asked = helper.orElseThrow().ask(space ? "space" : "write");
        if (space) {
            nextSpace = begun + SPACE_EVERY;
        }
    }

    private boolean answered(long now) {
        Helper present = helper.orElseThrow();
        // First: what it said last is there when it has ended.
        boolean gone = present.hasEnded();
        String output;
        try {
            output = present.said();
        } catch (IOException e) {
            output = "";
        }
        Matcher end = END.matcher(output);
        boolean complete = end.find();
        if (!complete && !gone) {
            return false;
        }
        asked = false;
        ended(output, complete && end.group(1).equals("0"), now);
        return true;
    }

    private void ended(String output, boolean good, long now) {
        Matcher space = SPACE.matcher(output);
        OptionalInt used = space.find() ? used(space) : state.usedPercent();
        if (good) {
            state = new VolumeState(true, Optional.empty(), false, 0, used, took(output, now));
        } else {
            boolean refused = WORDS.matcher(output).find();
            bad(Phrase.of("host.not-writable", directory, why(output)), refused, used);
        }
    }

    private long took(String output, long now) {
        Matcher took = TOOK.matcher(output);
        return took.find() ? (long) (Double.parseDouble(took.group(1)) * 1e9) : now - begun;
    }

    /** Ends the process when it has done what it does; what hangs is left to the kernel. */
    @Override
    public synchronized void close() {
        closed = true;
        helper.ifPresent(Helper::close);
        helper = Optional.empty();
    }

    private static OptionalInt used(Matcher space) {
        long blocks = Long.parseLong(space.group(2));
        long free = Long.parseLong(space.group(3));
        long available = Long.parseLong(space.group(4));
        long used = blocks - free;
        long all = used + available;
        return OptionalInt.of(all == 0 ? 100 : (int) ((used * 100 + all - 1) / all));
    }

    /** The last words of the program that failed, without its name and the file's. */
    private static String why(String output) {
        String line =
                output.lines().filter(l -> WORDS.matcher(l).matches()).reduce("", (a, b) -> b);
        int colon = line.lastIndexOf(": ");
        return colon < 0 ? "the check was ended" : line.substring(colon + 2);
    }

    private void bad(Phrase why, boolean refused, OptionalInt used) {
        boolean already = state.problem().isPresent();
        state =
                new VolumeState(
                        true,
                        Optional.of(why),
                        refused,
                        already ? state.badSince() : begun,
                        used,
                        nanos.getAsLong() - begun);
    }
}
