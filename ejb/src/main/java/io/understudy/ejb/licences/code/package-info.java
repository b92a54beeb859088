/** Single-use authorisation codes, and the licences that are issued for them. */
package io.understudy.ejb.licences.code;
