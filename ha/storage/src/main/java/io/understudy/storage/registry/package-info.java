/** The list of engines: the only place that knows all their packages. */
package io.understudy.storage.registry;
