/** The tables of authorisation codes. */
package io.understudy.licences.store.code;
