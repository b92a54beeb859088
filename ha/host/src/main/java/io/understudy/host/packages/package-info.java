/** The host's package database. */
package io.understudy.host.packages;
