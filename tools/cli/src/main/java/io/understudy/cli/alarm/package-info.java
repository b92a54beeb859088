/** The commands {@code alarms} and {@code check}. */
package io.understudy.cli.alarm;
