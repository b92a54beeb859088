package io.understudy.batch.backup;

import io.understudy.backup.cold.ColdTask;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Named;

/** Makes the database live again that the last restore replaced. */
@Dependent
@Named("rollbackBatchlet")
public class RollbackBatchlet extends ColdBatchlet {
    @Override
    public String process() throws Exception {
        return execute(ColdTask::rollBack);
    }
}
