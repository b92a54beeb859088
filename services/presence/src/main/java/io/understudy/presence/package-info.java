/** The presence service: it runs ejabberd on its node, gives users a home, and moves them. */
package io.understudy.presence;
