/** The destinations of notices: shown, and tried from every node. */
package io.understudy.cli.notice;
