/** Closing resources, and hashing bytes. */
package io.understudy.os.io;
