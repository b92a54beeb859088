/** Restores a replicated database beside the live one, and puts it in its place. */
package io.understudy.storage.restore;
