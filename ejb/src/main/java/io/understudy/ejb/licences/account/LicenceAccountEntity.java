package io.understudy.ejb.licences.account;

import io.understudy.ejb.licences.server.LicenceSiteEntity;
import io.understudy.ejb.management.InstantConverter;
import io.understudy.ejb.management.Versions;
import io.understudy.licences.view.ProductStanding;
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
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/** A customer or department. A site and its centre know it by its name. */
@Entity
@Table(name = "understudy_licence_account")
public class LicenceAccountEntity {

    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    private Long id;

    /** Null if its products register at this server. */
    @ManyToOne
    @JoinColumn(name = "site")
    private LicenceSiteEntity site;

    @NotEmpty(message = "MISSING")
    @Size(max = 253, message = "TOO_LONG")
    private String name;

    @NotNull(message = "MISSING")
    @Size(max = 500, message = "TOO_LONG")
    private String note;

    private boolean closed;

    /** The number of the first synchronisation request that contained the current values. */
    @Column(name = "told")
    private Long sentInRequest;

    @Convert(converter = InstantConverter.class)
    private Instant synchronised;

    protected LicenceAccountEntity() {}

    LicenceAccountEntity(LicenceSiteEntity site, String name, String note) {
        this.site = site;
        this.name = name;
        this.note = note;
    }

    public long id() {
        return id;
    }

    public String name() {
        return name;
    }

    String version() {
        return Versions.of(note, closed);
    }

    /** Changes the values that are not null. */
    void update(String newName, String newNote, Boolean newClosed) {
        name = Objects.requireNonNullElse(newName, name);
        note = Objects.requireNonNullElse(newNote, note);
        closed = Objects.requireNonNullElse(newClosed, closed);
        sentInRequest = null;
        synchronised = null;
    }

    /** Records that the account's site has yet to receive its entitlements. */
    void entitlementsChanged() {
        if (site != null) {
            synchronised = null;
        }
    }

    /** Refuses a site's account: the site's next synchronisation would overwrite the change. */
    void requireLocal() throws ServiceException {
        if (site != null) {
            throw new ServiceException(
                    ServiceException.Kind.MALFORMED_REQUEST,
                    "licences-account-of-site",
                    site.name());
        }
    }

    LicenceAccount toView(AccountRole role, List<ProductStanding> products) {
        return new LicenceAccount(
                id,
                name,
                site == null ? "" : site.name(),
                note,
                closed,
                Objects.toString(synchronised, ""),
                role.name(),
                products,
                version());
    }
}
