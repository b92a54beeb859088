package io.understudy.ejb.aaa.voucher;

import io.understudy.ejb.aaa.quota.QuotaSetting;
import java.util.List;

/**
 * What is printed on a voucher.
 *
 * @param code the password
 * @param expires null for never
 */
public record VoucherCard(String name, String code, List<QuotaSetting> quotas, String expires) {

    @Override
    public String toString() {
        return name;
    }
}
