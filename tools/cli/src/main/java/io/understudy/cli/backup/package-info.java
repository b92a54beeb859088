/** {@code understudy backup}: archives of the whole cluster. */
package io.understudy.cli.backup;
