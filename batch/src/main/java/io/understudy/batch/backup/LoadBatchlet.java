package io.understudy.batch.backup;

import io.understudy.backup.cold.ColdTask;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Named;

/** Loads a set into a new database beside the live one. */
@Dependent
@Named("loadBatchlet")
public class LoadBatchlet extends ColdBatchlet {
    @Override
    public String process() throws Exception {
        return execute(ColdTask::load);
    }
}
