/** The REST routes of the self-service page for RADIUS users. */
package io.understudy.web.selfservice;
