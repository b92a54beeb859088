package io.understudy.ejb.aaa.nas;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;

/** A network access server (RADIUS client), or a range of them with one shared secret. */
@Entity
@Table(name = "nas")
public class Nas {

    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    private Long id;

    @Column(name = "nasname")
    @NotBlank(message = "MISSING")
    private String address;

    @Column(name = "shortname")
    @NotBlank(message = "MISSING")
    @Size(max = 253, message = "TOO_LONG")
    private String name;

    @Column(name = "type")
    @NotBlank(message = "MISSING")
    @Size(max = 253, message = "TOO_LONG")
    private String kind;

    @NotEmpty(message = "MISSING")
    private String secret;

    @Column(name = "messageauthenticator")
    @Pattern(regexp = "yes|no", message = "NO_CHOICE")
    private String signed;

    @Column(name = "description")
    @Size(max = 500, message = "TOO_LONG")
    private String note;

    @Column(name = "changeport")
    private Integer coaPort;

    /** For JPA. */
    protected Nas() {}

    Nas(NasValues values) {
        assign(values);
    }

    long id() {
        return id;
    }

    NasValues values() {
        return NasValues.ofColumns(id, address, name, kind, secret, signed, note, coaPort);
    }

    void update(NasValues values) {
        assign(values);
    }

    private void assign(NasValues values) {
        address = values.address();
        name = values.name();
        kind = values.kind();
        secret = values.secret();
        signed = values.signedColumn();
        note = values.note();
        coaPort = values.coaPort();
    }
}
