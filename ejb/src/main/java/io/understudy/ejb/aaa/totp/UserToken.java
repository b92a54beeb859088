package io.understudy.ejb.aaa.totp;

import io.understudy.ejb.management.InstantConverter;
import io.understudy.otp.OtpState;
import jakarta.persistence.Column;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;

/** The TOTP token of a RADIUS user. Only {@link TotpRepository} changes its state. */
@Entity
@Table(name = "understudy_totp")
public class UserToken {
    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    private Long id;

    @Column(nullable = false)
    private String username;

    @Column(nullable = false)
    private String secret;

    @Convert(converter = InstantConverter.class)
    private Instant enrolled;

    @Column(name = "last_step")
    private long lastStep;

    @Column(name = "used_recovery_codes")
    private int usedRecoveryCodes;

    private int failures;

    @Column(name = "failed_at")
    private long failedAt;

    /** For JPA. */
    protected UserToken() {}

    UserToken(String username, String secret, Instant enrolled, long lastStep) {
        this.username = username;
        this.secret = secret;
        this.enrolled = enrolled;
        this.lastStep = lastStep;
    }

    /** Returns a number that no later token has. */
    public Long id() {
        return id;
    }

    Instant enrolled() {
        return enrolled;
    }

    OtpState state() {
        return new OtpState(lastStep, usedRecoveryCodes, failures, failedAt);
    }
}
