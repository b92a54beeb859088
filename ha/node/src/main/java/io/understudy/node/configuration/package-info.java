/** The groups in force: read, compared, checked, applied, and taken back. */
package io.understudy.node.configuration;
