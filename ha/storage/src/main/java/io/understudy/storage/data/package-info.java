/** The directories of a database on this node, whatever its engine. */
package io.understudy.storage.data;
