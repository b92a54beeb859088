/** Rules of who may log in from where: rows of FreeRADIUS's tables, compiled for quick answers. */
package io.understudy.aaa.policy;
