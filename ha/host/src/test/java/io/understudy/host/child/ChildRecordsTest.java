package io.understudy.host.child;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.instance.InstanceName;
import io.understudy.os.process.ProcessId;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChildRecordsTest {

    private static final InstanceName NMS = InstanceName.of("nms");

    @Test
    void readingARecordWhileItIsRemovedDoesNotFail(@TempDir Path directory) throws Exception {
        ChildRecords records = new ChildRecords(directory);
        ProcessId process = new ProcessId(4711, 1);
        FutureTask<Void> restarts =
                new FutureTask<>(
                        () -> {
                            for (int i = 0; i < 2_000; i++) {
                                records.write(NMS, "service.web", process);
                                records.remove(NMS, "service.web", process);
                            }
                            return null;
                        });
        new Thread(restarts).start();
        try {
            while (!restarts.isDone()) {
                records.read(NMS, "service.web").ifPresent(read -> assertEquals(process, read));
            }
        } finally {
            restarts.get();
        }
        assertEquals(Optional.empty(), records.read(NMS, "service.web"));
    }
}
