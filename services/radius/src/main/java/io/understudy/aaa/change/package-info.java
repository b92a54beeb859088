/** Ends and changes sessions on the devices that have them (RFC 5176). */
package io.understudy.aaa.change;
