/** The face of this server for the console of its host, which asks it on loopback. */
package io.understudy.aaa.rest;
