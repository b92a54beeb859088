/** The presence service's file, read and checked. */
package io.understudy.presence.settings;
