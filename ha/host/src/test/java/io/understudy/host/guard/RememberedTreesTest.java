package io.understudy.host.guard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.instance.InstanceName;
import io.understudy.host.process.ChildKind;
import io.understudy.os.process.ProcessId;
import io.understudy.os.process.ProcessTable;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** With real processes: what left its parent's session is remembered after the parent died. */
class RememberedTreesTest {

    private static final String STARTS_ONE_FOR_EACH_LINE =
            "while read line; do setsid sleep 100 > /dev/null & echo $!; done";

    private final RememberedTrees trees = new RememberedTrees();

    @Test
    void remembersWhatStartedAfterAnEarlierLook() throws Exception {
        Process root = new ProcessBuilder("sh", "-c", STARTS_ONE_FOR_EACH_LINE).start();
        ProcessId id = ProcessId.of(root.pid()).orElseThrow();
        try {
            trees.look(List.of(leased(id)));
            ProcessId first = startsOne(root);
            trees.look(List.of(leased(id)));
            trees.look(List.of(leased(id)));
            ProcessId second = startsOne(root);
            trees.look(List.of(leased(id)));
            root.destroyForcibly().waitFor();
            assertEquals(Set.of(first, second), trees.survivors(id, ProcessTable.read()));
        } finally {
            root.destroyForcibly();
            trees.of(id).forEach(ProcessId::kill);
        }
    }

    @Test
    void onlyWhatIsNewAndInTheFamilyCounts() throws Exception {
        Newborns newborns = new Newborns();
        assertTrue(newborns.mayBelongTo(Set::of), "nothing is known before the first look");
        newborns.mayBelongTo(Set::of);
        Process child = new ProcessBuilder("sleep", "100").start();
        try {
            assertFalse(newborns.mayBelongTo(Set::of), "it is nobody's");
            Set<Long> us = Set.of(ProcessHandle.current().pid());
            assertTrue(newborns.mayBelongTo(() -> us), "each is read twice");
        } finally {
            child.destroyForcibly();
        }
    }

    private static GuardedChild leased(ProcessId process) {
        return new GuardedChild(InstanceName.of("nms"), process, ChildKind.LEASED);
    }

    private static ProcessId startsOne(Process root) throws IOException {
        root.getOutputStream().write('\n');
        root.getOutputStream().flush();
        BufferedReader lines = root.inputReader(StandardCharsets.US_ASCII);
        return ProcessId.of(Long.parseLong(lines.readLine())).orElseThrow();
    }
}
