package io.understudy.batch.backup;

import io.understudy.backup.cold.ColdTask;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Named;

/** Starts the job {@code transfer}, which follows the set while it is written. */
@Dependent
@Named("startTransferBatchlet")
public class StartTransferBatchlet extends ColdBatchlet {
    @Override
    public String process() throws Exception {
        return execute(ColdTask::startTransfer);
    }
}
