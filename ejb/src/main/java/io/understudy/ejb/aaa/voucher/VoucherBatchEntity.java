package io.understudy.ejb.aaa.voucher;

import io.understudy.ejb.management.InstantConverter;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.Objects;

/** Vouchers that were created together. */
@Entity
@Table(name = "understudy_voucher_batch")
public class VoucherBatchEntity {

    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    private Long id;

    private String plan;
    private String title;
    private int size;

    @Convert(converter = InstantConverter.class)
    private Instant expires;

    @Convert(converter = InstantConverter.class)
    private Instant created;

    private String creator;

    /** For JPA. */
    protected VoucherBatchEntity() {}

    VoucherBatchEntity(
            String plan, String title, int size, Instant expires, Instant created, String creator) {
        this.plan = plan;
        this.title = title;
        this.size = size;
        this.expires = expires;
        this.created = created;
        this.creator = creator;
    }

    long id() {
        return id;
    }

    VoucherBatch view() {
        return new VoucherBatch(
                id,
                plan,
                title,
                size,
                Objects.toString(expires, null),
                created.toString(),
                creator);
    }
}
