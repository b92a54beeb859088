/** Manages device groups, which say who may log in where. */
package io.understudy.ejb.aaa.devicegroup;
