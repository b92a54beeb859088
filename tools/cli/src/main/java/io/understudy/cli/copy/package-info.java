/** Cold copies at the command line: backup, restore, drill, comparison of the nodes, import. */
package io.understudy.cli.copy;
