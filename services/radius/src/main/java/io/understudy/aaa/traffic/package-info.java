/** Whether each configured client is served: its faults, last success and last failure. */
package io.understudy.aaa.traffic;
