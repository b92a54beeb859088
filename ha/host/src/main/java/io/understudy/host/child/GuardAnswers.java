package io.understudy.host.child;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.core.address.WireReport;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;

/**
 * Puts together what the guard answers, from the pieces in which it arrives. One thread takes; any
 * asks.
 */
final class GuardAnswers {

    /** A report is small; what is longer is none. */
    private static final int MOST = 1 << 18;

    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private final List<String> lines = new ArrayList<>();
    private final AtomicLong ids = new AtomicLong();
    private final Map<Long, CompletableFuture<String>> open = new ConcurrentHashMap<>();
    private volatile BiConsumer<InstanceName, Epoch> frozen = (instance, epoch) -> {};
    private int size;
    private volatile WireReport last = WireReport.NOTHING;

    /** Registers a question and returns its ID; the answer completes the future. */
    long expect(CompletableFuture<String> answer) {
        long id = ids.incrementAndGet();
        open.put(id, answer);
        return id;
    }

    void forget(long id) {
        open.remove(id);
    }

    void whenFrozen(BiConsumer<InstanceName, Epoch> listener) {
        frozen = listener;
    }

    /** Returns the last report that was whole. */
    WireReport last() {
        return last;
    }

    void take(ByteBuffer bytes) {
        while (bytes.hasRemaining()) {
            byte one = bytes.get();
            if (one == '\n') {
                end();
            } else if (++size <= MOST) {
                line.write(one);
            }
        }
    }

    private void end() {
        String text = line.toString(UTF_8);
        int length = line.size();
        line.reset();
        String[] words = text.split(" ", 3);
        if (words.length == 3 && (words[0].equals("answer") || words[0].equals("frozen"))) {
            size -= length;
            dispatch(words);
            return;
        }
        if (!text.equals(WireReport.END)) {
            lines.add(text);
            return;
        }
        if (size <= MOST) {
            last = WireReport.read(lines);
        }
        lines.clear();
        size = 0;
    }

    private void dispatch(String[] words) {
        if (words[0].equals("frozen")) {
            frozen.accept(InstanceName.of(words[1]), new Epoch(Long.parseLong(words[2])));
        } else {
            Optional.ofNullable(open.get(Long.parseLong(words[1])))
                    .ifPresent(answer -> answer.complete(words[2]));
        }
    }
}
