/** Accounts with their people, entitlements and tokens, and how their use stands. */
package io.understudy.licences.account;
