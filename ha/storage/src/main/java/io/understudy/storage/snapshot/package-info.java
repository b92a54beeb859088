/** How a database is dumped, loaded beside the live one, counted and put in its place. */
package io.understudy.storage.snapshot;
