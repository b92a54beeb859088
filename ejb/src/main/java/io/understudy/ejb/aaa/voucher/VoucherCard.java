package io.understudy.ejb.aaa.voucher;

import io.understudy.ejb.aaa.quota.QuotaSetting;
import java.util.List;

/**
 * What is printed on a voucher.
 *
 * @param code the password
 * @param expires null for never
 * @param qr the rows of a QR code of {@code name-code}, with 1 for a dark module
 */
public record VoucherCard(
        String name, String code, List<QuotaSetting> quotas, String expires, List<String> qr) {

    @Override
    public String toString() {
        return name;
    }
}
