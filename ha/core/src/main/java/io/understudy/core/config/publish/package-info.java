/** The {@code publish} section of an instance: how clients find the active node across subnets. */
package io.understudy.core.config.publish;
