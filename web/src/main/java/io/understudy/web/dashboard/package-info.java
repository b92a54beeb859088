/** The routes of the dashboard and the availability report. */
package io.understudy.web.dashboard;
