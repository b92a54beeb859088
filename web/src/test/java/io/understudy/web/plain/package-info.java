/** The application without an app server: on Grizzly, Jersey and HK2. For tests only. */
package io.understudy.web.plain;
