/** The PostgreSQL database of a part: its copies, its tables, and the secrets in them. */
package io.understudy.part.store;
