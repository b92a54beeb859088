package io.understudy.batch.backup;

import io.understudy.backup.cold.ColdTask;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Named;

/** Dumps the live database into a set. The exit status says whether a standby verifies it. */
@Dependent
@Named("dumpBatchlet")
public class DumpBatchlet extends ColdBatchlet {
    @Override
    public String process() throws Exception {
        execute(task().dumpNeedsLock(), ColdTask::dump);
        return task().hasStandby() ? "STANDBY" : "SINGLE";
    }
}
