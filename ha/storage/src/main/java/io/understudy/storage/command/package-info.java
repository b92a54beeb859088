/** Cold standby for any engine, by the site's own commands. */
package io.understudy.storage.command;
