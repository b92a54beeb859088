/** The alarm list in the REST API. */
package io.understudy.web.alarm;
