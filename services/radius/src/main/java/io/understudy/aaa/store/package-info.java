/** The PostgreSQL database: its tables, what is read from them, and the secrets in them. */
package io.understudy.aaa.store;
