package io.understudy.ejb.licences.pair;

import io.understudy.licences.file.LicenceGrant;
import io.understudy.licences.file.PairLicence;
import io.understudy.licences.pair.PairLicences;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.Table;
import jakarta.validation.constraints.NotEmpty;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/** A licence for a pair, activated on one node as main or standby. */
@Entity
@Table(name = "understudy_licence_activation")
public class ActivationEntity {

    static final String MAIN = "MAIN";
    static final String STANDBY = "STANDBY";

    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    private Long id;

    @ManyToOne(optional = false)
    @JoinColumn(name = "node")
    private LicensedHostEntity currentHost;

    /** The ID that the node's host had at the activation. */
    @Column(name = "host")
    private String activatedHostId;

    private String role;

    @NotEmpty(message = "MISSING")
    private String licence;

    @NotEmpty(message = "MISSING")
    private String product;

    @Column(name = "main_host")
    private String mainHost;

    @Column(name = "main_class")
    private String mainClass;

    private LocalDate ends;
    private String grants;

    protected ActivationEntity() {}

    ActivationEntity(PairLicence source, String role, LocalDate ends, List<LicenceGrant> grants) {
        this.role = role;
        this.ends = ends;
        this.grants = LicenceGrant.format(grants);
        licence = source.licence();
        product = source.product();
        mainHost = source.main().id();
        mainClass = source.main().hostClass();
    }

    void activateOn(LicensedHostEntity host) {
        currentHost = host;
        activatedHostId = host.hostId();
    }

    /** Takes the term and grants of a later file of the same licence: codes are only ever added. */
    void expandTo(ActivationEntity other) {
        if (Comparator.comparingLong(ActivationEntity::everGranted)
                        .thenComparingLong(ActivationEntity::weightedEnd)
                        .compare(other, this)
                > 0) {
            ends = other.ends;
            grants = other.grants;
        }
    }

    private long everGranted() {
        return LicenceGrant.quantityOn(LicenceGrant.parse(grants), LocalDate.MIN);
    }

    /** Returns a number that grows with each renewal. */
    private long weightedEnd() {
        return LicenceGrant.parse(grants).stream()
                .filter(grant -> !grant.ends().isEmpty())
                .mapToLong(grant -> grant.quantity() * LocalDate.parse(grant.ends()).toEpochDay())
                .sum();
    }

    boolean hasRole(String wanted) {
        return role.equals(wanted);
    }

    boolean isReplacedBy(PairLicence successor, String node) {
        return successor.replaces().contains(licence)
                && successor.product().equals(product)
                && currentHost.node().equals(node);
    }

    PairActivation toView(LocalDate today) {
        List<LicenceGrant> parsed = LicenceGrant.parse(grants);
        return new PairActivation(
                id,
                currentHost.node(),
                role,
                activatedHostId,
                licence,
                product,
                mainHost,
                mainClass,
                Objects.toString(ends, ""),
                PairLicences.state(activatedHostId, currentHost.hostId(), ends, today),
                LicenceGrant.quantityOn(parsed, today),
                parsed);
    }
}
