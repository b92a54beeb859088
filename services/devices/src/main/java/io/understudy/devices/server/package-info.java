/** The service that looks after devices, one on each node. */
package io.understudy.devices.server;
