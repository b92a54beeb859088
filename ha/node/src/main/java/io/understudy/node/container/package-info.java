/** Podman and Docker: their commands, what a host needs to run a container, and its images. */
package io.understudy.node.container;
