/** The name that products are told, and the certificate that agrees with it. */
package io.understudy.licences.name;
