/** Answers to the console. */
package io.understudy.licences.rest;
