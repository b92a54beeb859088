package io.understudy.ejb.aaa.voucher;

import java.util.List;

/** A batch with its vouchers, in order of name. */
public record VoucherBatchDetails(VoucherBatch batch, List<Voucher> vouchers) {}
