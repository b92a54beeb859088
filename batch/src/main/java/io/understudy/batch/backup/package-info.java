/** The steps of the backup jobs. Their order is in META-INF/batch-jobs, their work in ha/backup. */
package io.understudy.batch.backup;
