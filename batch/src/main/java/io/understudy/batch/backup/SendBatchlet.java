package io.understudy.batch.backup;

import io.understudy.backup.cold.ColdTask;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Named;

/** Sends a set to the standby, and waits until it is restored there. */
@Dependent
@Named("sendBatchlet")
public class SendBatchlet extends ColdBatchlet {
    @Override
    public String process() throws Exception {
        return execute(ColdTask::send);
    }
}
