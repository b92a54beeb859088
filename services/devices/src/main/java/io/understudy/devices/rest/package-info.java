/** The face of this service for the console of its host, which asks it on loopback. */
package io.understudy.devices.rest;
