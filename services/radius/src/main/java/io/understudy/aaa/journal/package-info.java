/** Records on this host's disk that are answered for, until a database has them. */
package io.understudy.aaa.journal;
