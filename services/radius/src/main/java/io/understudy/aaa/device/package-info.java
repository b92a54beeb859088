/** The other end: a device that asks by RADIUS, for demonstrations and trials. */
package io.understudy.aaa.device;
