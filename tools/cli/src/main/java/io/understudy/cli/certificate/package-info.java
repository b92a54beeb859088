/** Certificates of HTTPS, shown and changed on all nodes at once. */
package io.understudy.cli.certificate;
