/** Edits the check and reply attributes of users and groups, row by row. */
package io.understudy.ejb.aaa.attribute;
