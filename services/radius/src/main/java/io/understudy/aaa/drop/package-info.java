/** Packets that get no answer, counted by reason. */
package io.understudy.aaa.drop;
