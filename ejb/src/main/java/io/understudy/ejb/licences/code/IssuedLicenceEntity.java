package io.understudy.ejb.licences.code;

import com.nimbusds.jose.jwk.ECKey;
import io.understudy.ejb.licences.pair.IssuedLicence;
import io.understudy.ejb.management.TextArrayConverter;
import io.understudy.licences.file.HostIdentity;
import io.understudy.licences.file.LicenceGrant;
import io.understudy.licences.file.PairLicence;
import io.understudy.licences.file.SignedFile;
import io.understudy.licences.file.SignedKind;
import io.understudy.part.control.ServiceException;
import jakarta.persistence.Column;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.List;
import java.util.stream.Stream;

/** The licence of one host for one product, to which authorisation codes are added. */
@Entity
@Table(name = "understudy_licence_issued")
public class IssuedLicenceEntity {

    private static final int MAX_FORMER_IDS = 20;

    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    private Long id;

    private String licence;
    private String recipient;
    private String product;
    private String node;
    private String host;

    @Column(name = "end_user")
    private String endUser;

    private String request;

    @Convert(converter = TextArrayConverter.class)
    private List<String> replaces;

    protected IssuedLicenceEntity() {}

    IssuedLicenceEntity(String licence, String recipient, String product) {
        this.licence = licence;
        this.recipient = recipient;
        this.product = product;
        replaces = List.of();
    }

    String licence() {
        return licence;
    }

    boolean isFor(String server) {
        return recipient.equals(server);
    }

    String product() {
        return product;
    }

    String node() {
        return node;
    }

    String host() {
        return host;
    }

    String endUser() {
        return endUser;
    }

    /** Gives it a new ID for another host. Activating that ends the former ones. */
    void replaceBy(String successor) {
        replaces =
                Stream.concat(Stream.of(licence), replaces.stream()).limit(MAX_FORMER_IDS).toList();
        licence = successor;
    }

    /** Binds it to the host of a verified host file. */
    void assignTo(SignedFile hostFile) throws ServiceException {
        HostIdentity identity = hostFile.content(HostIdentity.class);
        node = identity.host().node();
        host = identity.host().id();
        endUser = identity.endUser().organisation();
        request = hostFile.json();
    }

    IssuedLicence sign(List<LicenceGrant> grants, ECKey key) throws ServiceException {
        HostIdentity identity =
                new SignedFile(SignedKind.HOST, recipient, request).content(HostIdentity.class);
        PairLicence content =
                new PairLicence(
                        recipient,
                        licence,
                        product,
                        identity.host(),
                        LicenceGrant.lastDay(grants),
                        Stream.concat(replaces.stream(), identity.replaces().stream())
                                .distinct()
                                .toList(),
                        grants);
        return IssuedLicence.sign(content, identity, product + "-" + node + "-" + licence, key);
    }
}
