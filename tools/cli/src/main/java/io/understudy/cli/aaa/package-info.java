/** {@code understudy radius}: manages RADIUS users, groups, clients and sessions through REST. */
package io.understudy.cli.aaa;
