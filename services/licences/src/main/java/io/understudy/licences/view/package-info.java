/** Accounts, registrations and activations as the console sees them; a missing text is empty. */
package io.understudy.licences.view;
