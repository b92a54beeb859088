/** Carries TCP clients through a move: drains, holds and wakes their connections. */
package io.understudy.node.clients;
