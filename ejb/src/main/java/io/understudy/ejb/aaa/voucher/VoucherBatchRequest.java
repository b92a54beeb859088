package io.understudy.ejb.aaa.voucher;

import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;

/**
 * A request to create vouchers.
 *
 * @param plan a group with at least one quota
 * @param expires the last valid day, or a time with offset
 */
public record VoucherBatchRequest(
        String plan,
        @NotNull(message = "MISSING")
                @Min(value = 1, message = "NO_NUMBER")
                @Max(value = 1000, message = "NO_NUMBER")
                Integer count,
        String title,
        String expires) {}
