package io.understudy.batch.backup;

import io.understudy.backup.cold.ColdTask;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Named;

/** Replaces the live database with the loaded one. */
@Dependent
@Named("swapBatchlet")
public class SwapBatchlet extends ColdBatchlet {
    @Override
    public String process() throws Exception {
        return execute(ColdTask::swap);
    }
}
