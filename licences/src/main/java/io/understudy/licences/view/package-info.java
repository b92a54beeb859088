/**
 * What the console is told of licences, and what it asks for. A text that is not there is empty.
 */
package io.understudy.licences.view;
