/** The columns that bind a role in an account to its holder. */
package io.understudy.licences.store.holder;
