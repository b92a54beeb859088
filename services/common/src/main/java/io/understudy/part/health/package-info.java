/** The health check that each built-in service offers to its node. */
package io.understudy.part.health;
