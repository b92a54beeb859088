/** Limits on how many sessions a user may have at once, which hold across both servers. */
package io.understudy.aaa.place;
