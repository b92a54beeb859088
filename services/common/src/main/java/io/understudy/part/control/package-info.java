/** The face of a part for the console of its host, which asks it on loopback. */
package io.understudy.part.control;
