/** The quotas of RADIUS users and groups, the pools assigned to them, and users' usage. */
package io.understudy.ejb.aaa.quota;
