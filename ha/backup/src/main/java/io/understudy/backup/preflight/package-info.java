/** Whether two nodes are fit to copy databases to one another: facts gathered, links measured. */
package io.understudy.backup.preflight;
