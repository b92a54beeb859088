/** The place outside the nodes where archives and logs lie. It is read without a node. */
package io.understudy.backup.repository;
