/** The configuration file of a part. */
package io.understudy.part.settings;
