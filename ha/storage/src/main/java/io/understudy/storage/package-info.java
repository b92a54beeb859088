/** What a storage engine can do. {@code storage.registry} finds the engine of a database. */
package io.understudy.storage;
