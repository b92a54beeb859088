/** Takes over a site's own database server in place, checks it beforehand, and releases it. */
package io.understudy.storage.adoption;
