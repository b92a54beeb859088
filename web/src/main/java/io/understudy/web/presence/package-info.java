/** The routes of presence: they pass questions on to the presence service of this node. */
package io.understudy.web.presence;
