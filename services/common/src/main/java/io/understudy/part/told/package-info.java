/** The node's word to a part while it runs. */
package io.understudy.part.told;
