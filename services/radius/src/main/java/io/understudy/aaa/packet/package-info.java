/** RADIUS packets: reading, proving and writing them, and the names of their attributes. */
package io.understudy.aaa.packet;
