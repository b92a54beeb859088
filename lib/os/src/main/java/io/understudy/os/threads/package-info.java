/** Named threads and bounded pools. */
package io.understudy.os.threads;
