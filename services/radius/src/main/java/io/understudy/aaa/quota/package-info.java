/** Counts users' time and data volume, and enforces their quotas on running sessions. */
package io.understudy.aaa.quota;
