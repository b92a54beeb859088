/** Accounts, registrations and licences: passed on to the licence server of this node. */
package io.understudy.web.licences;
