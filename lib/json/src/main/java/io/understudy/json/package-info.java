/** The JSON mappers. */
package io.understudy.json;
