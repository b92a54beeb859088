package io.understudy.backup.cluster;

import io.understudy.backup.archive.BackupException;
import io.understudy.backup.archive.Store;
import io.understudy.backup.run.Run;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The content check of some stores. The run fails unless all are equal. */
public final class CompareTask extends ClusterTask {
    private final ContentChecks checks;
    private final List<Store> stores;

    CompareTask(Context context, Run run, ContentChecks checks, List<Store> stores) {
        super(context, run);
        this.checks = checks;
        this.stores = stores;
        run.stores(stores.stream().map(Store::toString).toList());
    }

    public void compare() throws IOException {
        List<Phrase> findings = new ArrayList<>();
        try {
            for (Store store : stores) {
                checks.check(store, () -> progress(0)).ifPresent(findings::add);
            }
        } catch (InterruptedException e) {
            throw BackupException.interrupted();
        }
        if (!findings.isEmpty()) {
            throw new BackupException(
                    Phrase.join(findings).orElseThrow(), Phrase.of("compare.see-coverage"));
        }
    }
}
