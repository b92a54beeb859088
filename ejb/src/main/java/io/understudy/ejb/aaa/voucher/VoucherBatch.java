package io.understudy.ejb.aaa.voucher;

/**
 * A batch of vouchers.
 *
 * @param plan the group whose quotas they got
 * @param title printed on each voucher; null for none
 * @param expires when they all end, used or not; null for never
 */
public record VoucherBatch(
        long id,
        String plan,
        String title,
        int count,
        String expires,
        String created,
        String creator) {}
