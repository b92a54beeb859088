package io.understudy.ejb.aaa.voucher;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** Links a user to its batch. All that decides on a login is in the user's own rows. */
@Entity
@Table(name = "understudy_voucher")
public class VoucherEntity {

    @Id private String username;

    @SuppressWarnings("unused") // Read by JPA and in queries.
    private long batch;

    /** The row with the code. A password that is set later gets another row, and stays secret. */
    @Column(name = "code_row")
    private long codeRow;

    /** For JPA. */
    protected VoucherEntity() {}

    String username() {
        return username;
    }

    long codeRow() {
        return codeRow;
    }
}
