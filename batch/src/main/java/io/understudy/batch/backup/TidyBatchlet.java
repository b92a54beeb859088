package io.understudy.batch.backup;

import io.understudy.backup.cold.ColdTask;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Named;

/** Deletes expired sets. */
@Dependent
@Named("tidyBatchlet")
public class TidyBatchlet extends ColdBatchlet {
    @Override
    public String process() throws Exception {
        return execute(ColdTask::tidy);
    }
}
