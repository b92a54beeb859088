/** Work that a part repeats for as long as it runs. */
package io.understudy.part.round;
