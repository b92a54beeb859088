/** The report of its instances that a node gives its peers several times a second. */
package io.understudy.node.report;
