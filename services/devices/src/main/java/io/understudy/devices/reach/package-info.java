/** Looks of this node at each device: is it reached? */
package io.understudy.devices.reach;
