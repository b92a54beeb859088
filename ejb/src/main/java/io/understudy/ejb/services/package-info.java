/** Enables, disables and configures the built-in services; see docs/services/README.md. */
package io.understudy.ejb.services;
