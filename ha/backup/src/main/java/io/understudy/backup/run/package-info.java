/** The record of a backup run, and the ports by which its Jakarta Batch jobs are started. */
package io.understudy.backup.run;
