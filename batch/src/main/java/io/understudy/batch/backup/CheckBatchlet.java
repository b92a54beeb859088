package io.understudy.batch.backup;

import io.understudy.backup.cold.ColdTask;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Named;

/** Compares the loaded database with the manifest of its set. */
@Dependent
@Named("checkBatchlet")
public class CheckBatchlet extends ColdBatchlet {
    @Override
    public String process() throws Exception {
        return execute(ColdTask::check);
    }
}
