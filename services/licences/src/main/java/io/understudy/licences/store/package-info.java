/** The tables of licences, connections to them, and what is kept there once. */
package io.understudy.licences.store;
