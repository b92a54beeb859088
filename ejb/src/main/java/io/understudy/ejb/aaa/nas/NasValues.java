package io.understudy.ejb.aaa.nas;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.understudy.aaa.packet.AddressRange;
import io.understudy.aaa.policy.Device;
import io.understudy.ejb.aaa.rule.RadiusFields;
import io.understudy.part.sheet.FieldFault;
import io.understudy.part.sheet.RowStore;
import io.understudy.part.store.SealedSecrets;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The editable values of a {@link Nas}, with the rules that the API and imports share. The import
 * history stores this record as JSON, so its component names must not change.
 *
 * @param id 0 for a NAS that is not stored yet
 * @param secret as stored, usually encrypted
 * @param coaPort null for the standard port
 */
public record NasValues(
        @JsonProperty("id") long id,
        @JsonProperty("address") String address,
        @JsonProperty("name") String name,
        @JsonProperty("kind") String kind,
        @JsonProperty("secret") String secret,
        @JsonProperty("signed") String signed,
        @JsonProperty("note") String note,
        @JsonInclude(JsonInclude.Include.NON_NULL) @JsonProperty("coaPort") Integer coaPort) {

    private static final String AUTO = "auto";
    private static final String DEFAULT_KIND = "other";

    static final NasValues EMPTY = new NasValues(0, "", "", "", "", AUTO, "", null);

    /** Fills in the defaults for columns that are null. */
    static NasValues ofColumns(
            long id,
            String address,
            String name,
            String kind,
            String secret,
            String signed,
            String note,
            Integer coaPort) {
        String choice =
                switch (Objects.toString(signed, AUTO).toLowerCase(Locale.ROOT)) {
                    case "yes", "true" -> "yes";
                    case "no", "false" -> "no";
                    default -> AUTO;
                };
        return new NasValues(
                id,
                address,
                Objects.toString(name, address),
                Objects.toString(kind, DEFAULT_KIND),
                Objects.toString(secret, ""),
                choice,
                note,
                Objects.equals(coaPort, Device.USUAL_CHANGE_PORT) ? null : coaPort);
    }

    /** Returns the edited values. The caller must check {@code fields} before saving them. */
    NasValues apply(NasRequest request, RadiusFields fields, Optional<SealedSecrets> cipher) {
        String newAddress = fields.required("address", request.address());
        // An existing entry may have a host name, and must remain editable.
        if (newAddress != null
                && !newAddress.equals(address)
                && AddressRange.read(newAddress).isEmpty()) {
            fields.add("address", FieldFault.NO_ADDRESS, newAddress);
        }
        String newName = fields.text("name", request.name());
        String newSecret = fields.secret("secret", request.secret());
        if (newSecret == null && secret.isEmpty()) {
            fields.add("secret", FieldFault.MISSING, "");
        }
        String choice = Objects.toString(request.signed(), AUTO);
        if (!choice.isBlank() && !Set.of("yes", "no", AUTO).contains(choice)) {
            fields.add("signed", FieldFault.NO_CHOICE, choice);
        }
        if (request.coaPort() != null && (request.coaPort() < 1 || request.coaPort() > 65_535)) {
            fields.add("coaPort", FieldFault.OUT_OF_RANGE, request.coaPort().toString());
        }
        return ofColumns(
                id,
                newAddress,
                newName,
                fields.text("kind", request.kind()),
                newSecret == null ? secret : encode(newSecret, cipher),
                choice,
                fields.note("note", request.note()),
                request.coaPort() == null ? coaPort : request.coaPort());
    }

    /** A plain-text secret stays plain when it is changed, as another server may be reading it. */
    private String encode(String newSecret, Optional<SealedSecrets> cipher) {
        return secret.isEmpty() || SealedSecrets.isSealed(secret)
                ? RowStore.kept(cipher, newSecret, secret)
                : newSecret;
    }

    int effectiveCoaPort() {
        return Objects.requireNonNullElse(coaPort, Device.USUAL_CHANGE_PORT);
    }

    String signedColumn() {
        return signed.equals(AUTO) ? null : signed;
    }

    NetworkDevice view(String version) {
        return new NetworkDevice(
                id,
                address,
                name,
                kind,
                signed,
                !secret.isEmpty(),
                note,
                effectiveCoaPort(),
                version,
                null,
                null,
                null,
                null);
    }
}
