/** Signed files, and what each kind of them holds. Site and centre send the same by HTTPS. */
package io.understudy.licences.file;
