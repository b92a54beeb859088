/** Synchronisation: the centre's side with its sites, and a site's side with its centre. */
package io.understudy.licences.centre;
