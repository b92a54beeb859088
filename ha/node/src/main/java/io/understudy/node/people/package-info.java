/** Accounts, sessions and tokens: who may ask something of this node. */
package io.understudy.node.people;
