/** Products: their registrations and reports, and the port at which they call. */
package io.understudy.licences.product;
