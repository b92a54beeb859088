package io.understudy.batch.backup;

import io.understudy.backup.cold.ColdTask;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Named;

/** The steps of the cold-standby jobs, under the names that the job XML uses. */
public final class ColdSteps {

    private ColdSteps() {}

    /** Starts the job {@code transfer}, which follows the set while it is written. */
    @Dependent
    @Named("startTransferBatchlet")
    public static class StartTransferBatchlet extends ColdBatchlet {
        @Override
        public String process() throws Exception {
            return execute(ColdTask::startTransfer);
        }
    }

    /** Dumps the live database into a set. The exit status says whether a standby verifies it. */
    @Dependent
    @Named("dumpBatchlet")
    public static class DumpBatchlet extends ColdBatchlet {
        @Override
        public String process() throws Exception {
            execute(task().dumpNeedsLock(), ColdTask::dump);
            return task().hasStandby() ? "STANDBY" : "SINGLE";
        }
    }

    /** Loads a set into a scratch database, counts and checks it. */
    @Dependent
    @Named("drillBatchlet")
    public static class DrillBatchlet extends ColdBatchlet {
        @Override
        public String process() throws Exception {
            return execute(ColdTask::drill);
        }
    }

    /** Deletes expired sets. */
    @Dependent
    @Named("tidyBatchlet")
    public static class TidyBatchlet extends ColdBatchlet {
        @Override
        public String process() throws Exception {
            return execute(ColdTask::tidy);
        }
    }

    /** Sends a set to the standby, and waits until it is restored there. */
    @Dependent
    @Named("sendBatchlet")
    public static class SendBatchlet extends ColdBatchlet {
        @Override
        public String process() throws Exception {
            return execute(ColdTask::send);
        }
    }

    /** Loads a set into a new database beside the live one. */
    @Dependent
    @Named("loadBatchlet")
    public static class LoadBatchlet extends ColdBatchlet {
        @Override
        public String process() throws Exception {
            return execute(ColdTask::load);
        }
    }

    /** Compares the loaded database with the manifest of its set. */
    @Dependent
    @Named("checkBatchlet")
    public static class CheckBatchlet extends ColdBatchlet {
        @Override
        public String process() throws Exception {
            return execute(ColdTask::check);
        }
    }

    /** Replaces the live database with the loaded one. */
    @Dependent
    @Named("swapBatchlet")
    public static class SwapBatchlet extends ColdBatchlet {
        @Override
        public String process() throws Exception {
            return execute(ColdTask::swap);
        }
    }

    /** Makes the database live again that the last restore replaced. */
    @Dependent
    @Named("rollbackBatchlet")
    public static class RollbackBatchlet extends ColdBatchlet {
        @Override
        public String process() throws Exception {
            return execute(ColdTask::rollBack);
        }
    }
}
