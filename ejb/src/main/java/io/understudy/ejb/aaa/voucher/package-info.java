/** Prepaid vouchers: batches of users with a random password and the quotas of a plan. */
package io.understudy.ejb.aaa.voucher;
