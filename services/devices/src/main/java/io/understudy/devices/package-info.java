/** Network devices that are to know both servers: what they are, and what is pushed to them. */
package io.understudy.devices;
