/** The presence service's answers, as the console and the command read them. */
package io.understudy.presence.view;
