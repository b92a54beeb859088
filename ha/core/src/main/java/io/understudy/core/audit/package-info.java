/** Records of every change, and how they are searched and exported. */
package io.understudy.core.audit;
