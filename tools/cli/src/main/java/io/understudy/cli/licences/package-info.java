/** The command that runs the licence server. */
package io.understudy.cli.licences;
