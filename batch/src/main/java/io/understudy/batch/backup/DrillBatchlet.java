package io.understudy.batch.backup;

import io.understudy.backup.cold.ColdTask;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Named;

/** Loads a set into a scratch database, counts and checks it. */
@Dependent
@Named("drillBatchlet")
public class DrillBatchlet extends ColdBatchlet {
    @Override
    public String process() throws Exception {
        return execute(ColdTask::drill);
    }
}
