package io.understudy.ejb.licences.code;

import io.understudy.ejb.licences.LicenceErrors;
import io.understudy.ejb.management.InstantConverter;
import io.understudy.licences.file.LicenceGrant;
import io.understudy.part.control.ServiceException;
import jakarta.persistence.Column;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.Table;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;

/** A code that adds a quantity to one licence, or renews it, once. */
@Entity
@Table(name = "understudy_licence_code")
public class AuthorisationCodeEntity {

    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    private Long id;

    private String code;
    private String product;
    private int quantity;
    private Integer months;
    private String note;
    private String creator;

    @Convert(converter = InstantConverter.class)
    private Instant created;

    private boolean revoked;

    @ManyToOne
    @JoinColumn(name = "issued")
    private IssuedLicenceEntity issued;

    @Convert(converter = InstantConverter.class)
    private Instant used;

    private LocalDate ends;
    private boolean renewal;

    @Column(name = "renewed_grants")
    private String renewedGrants = "";

    protected AuthorisationCodeEntity() {}

    AuthorisationCodeEntity(
            String code, AuthorisationCodeRequest request, String creator, Instant now) {
        this.code = code;
        this.creator = creator;
        product = request.product();
        quantity = request.quantity();
        months = request.months();
        note = request.note();
        renewal = request.renewal();
        created = now;
    }

    String code() {
        return code;
    }

    String product() {
        return product;
    }

    void revoke() throws ServiceException {
        if (issued != null) {
            throw LicenceErrors.invalid("licences-code-not-revocable", code, issued.licence());
        }
        revoked = true;
    }

    void requireUnused() throws ServiceException {
        if (revoked) {
            throw LicenceErrors.invalid("licences-code-revoked", code);
        }
        if (issued != null) {
            throw LicenceErrors.invalid(
                    "licences-code-used", code, issued.licence(), issued.node());
        }
    }

    boolean isRenewal() {
        return renewal;
    }

    /** Uses the code for a licence that has the given grants so far. */
    void useFor(IssuedLicenceEntity licence, List<LicenceGrant> grants, Clock clock)
            throws ServiceException {
        LocalDate today = LocalDate.now(clock);
        if (renewal) {
            long renewable = LicenceTerms.renewable(grants);
            if (renewable < quantity) {
                throw LicenceErrors.invalid(
                        "licences-renewal-exceeds",
                        code,
                        quantity,
                        product,
                        licence.node(),
                        renewable);
            }
            List<LicenceGrant> changes = LicenceTerms.renew(grants, quantity, months, today);
            renewedGrants = LicenceGrant.format(changes);
            ends = LocalDate.parse(LicenceGrant.lastDay(changes));
        } else {
            ends = months == null ? null : LicenceTerms.lastDay(today, months);
        }
        issued = licence;
        used = clock.instant();
    }

    /** Returns the changes that a used code made to its licence's grants. */
    List<LicenceGrant> changes() {
        return renewedGrants.isEmpty()
                ? List.of(new LicenceGrant(quantity, Objects.toString(ends, "")))
                : LicenceGrant.parse(renewedGrants);
    }

    AuthorisationCode toView() {
        boolean isUsed = issued != null;
        return new AuthorisationCode(
                id,
                code,
                product,
                quantity,
                months,
                note,
                creator,
                created.toString(),
                isUsed ? "USED" : revoked ? "REVOKED" : "UNUSED",
                Objects.toString(used, ""),
                Objects.toString(ends, ""),
                isUsed ? issued.licence() : "",
                isUsed ? issued.node() : "",
                isUsed ? issued.host() : "",
                isUsed ? issued.endUser() : "",
                renewal);
    }
}
