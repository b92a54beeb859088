/**
 * The casting vote of a pair without a witness (docs/internals/decisions/0047). Pure: no I/O, no
 * clock.
 */
package io.understudy.core.casting;
