/** Sessions as accounting tells of them, and their way from the journal into the database. */
package io.understudy.aaa.session;
