package io.understudy.licences.file;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.jwk.ECKey;
import io.understudy.json.Json;
import io.understudy.licences.view.LicenceFile;
import io.understudy.part.control.ServiceException;
import io.understudy.text.TextDecoder;
import java.text.ParseException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A file whose signature is right: JSON in a JWS (RFC 7515, ES256) that carries its signer's public
 * key, broken into lines between two marks. Its reader decides whether that signer is trusted.
 *
 * @param signer the fingerprint of the key (RFC 7638)
 */
public record SignedFile(SignedKind kind, String signer, String json) {

    /** The most bytes of a file. */
    public static final int LARGEST = 16 << 20;

    private static final String BEGIN = "-----BEGIN UNDERSTUDY ";
    private static final String END = "-----END UNDERSTUDY ";
    private static final String DASHES = "-----";
    private static final ObjectMapper JSON =
            Json.lenientBuilder()
                    .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
                    .defaultSetterInfo(JsonSetter.Value.forContentNulls(Nulls.FAIL))
                    .build();

    /**
     * Signs something.
     *
     * @param about becomes a part of the file's name
     */
    public static LicenceFile write(SignedKind kind, String about, Object content, ECKey key)
            throws ServiceException {
        JWSObject signed =
                new JWSObject(
                        new JWSHeader.Builder(JWSAlgorithm.ES256)
                                .type(kind.type())
                                .jwk(key.toPublicJWK())
                                .build(),
                        new Payload(JSON.valueToTree(content).toString()));
        try {
            signed.sign(new ECDSASigner(key));
        } catch (JOSEException e) {
            throw new IllegalStateException("each Java signs by ES256", e);
        }
        String text =
                BEGIN
                        + kind
                        + DASHES
                        + "\n"
                        + signed.serialize().replaceAll("(.{64})(?=.)", "$1\n")
                        + "\n"
                        + END
                        + kind
                        + DASHES
                        + "\n";
        if (text.length() > LARGEST) {
            throw new ServiceException(ServiceException.Kind.MALFORMED_REQUEST, "part-file-large");
        }
        return new LicenceFile(
                about.replaceAll("[^\\p{L}\\p{N}]+", "-") + "." + kind.word() + ".txt", text);
    }

    /**
     * Reads a file, also in another encoding, with other line ends, or quoted in a mail.
     *
     * @param wanted the kinds that mean something here
     */
    public static SignedFile read(byte[] file, SignedKind... wanted) throws ServiceException {
        String text = TextDecoder.lenient(file);
        int begins = text.indexOf(BEGIN);
        if (begins < 0) {
            throw new ServiceException(
                    ServiceException.Kind.MALFORMED_REQUEST, "licences-file-none");
        }
        int from = text.indexOf(DASHES, begins + BEGIN.length()) + DASHES.length();
        int to = text.indexOf(END, begins);
        SignedFile read =
                Optional.of(text)
                        .filter(all -> from > begins + BEGIN.length() && to > from)
                        .flatMap(
                                all ->
                                        verified(
                                                all.substring(from, to)
                                                        .replaceAll("[\\s\\p{Z}>]", "")))
                        .orElseThrow(SignedFile::damaged);
        if (!List.of(wanted).contains(read.kind())) {
            throw new ServiceException(
                    ServiceException.Kind.MALFORMED_REQUEST,
                    "licences-file-kind",
                    read.kind(),
                    Stream.of(wanted).map(SignedKind::name).collect(Collectors.joining(", ")));
        }
        return read;
    }

    private static Optional<SignedFile> verified(String compact) {
        try {
            JWSObject signed = JWSObject.parse(compact);
            if (signed.getHeader().getJWK() instanceof ECKey key
                    && signed.verify(new ECDSAVerifier(key))) {
                return Stream.of(SignedKind.values())
                        .filter(kind -> kind.type().equals(signed.getHeader().getType()))
                        .findFirst()
                        .map(
                                kind ->
                                        new SignedFile(
                                                kind,
                                                fingerprint(key),
                                                signed.getPayload().toString()));
            }
            return Optional.empty();
        } catch (ParseException | JOSEException | RuntimeException unreadable) {
            // The parser answers some damaged headers with unchecked exceptions.
            return Optional.empty();
        }
    }

    /** Returns the refusal of a file that cannot be what its signer wrote. */
    public static ServiceException damaged() {
        return new ServiceException(
                ServiceException.Kind.MALFORMED_REQUEST, "licences-file-damaged");
    }

    /** Returns what it holds. */
    public <T> T content(Class<T> type) throws ServiceException {
        try {
            return Optional.ofNullable(JSON.readValue(json, type)).orElseThrow(SignedFile::damaged);
        } catch (JsonProcessingException e) {
            throw damaged();
        }
    }

    /** Returns if one of these keys has signed it. */
    public void requireSigner(Collection<String> trusted) throws ServiceException {
        if (!trusted.contains(signer)) {
            throw new ServiceException(
                    ServiceException.Kind.MALFORMED_REQUEST, "licences-file-foreign", signer);
        }
    }

    /** Returns if a file was made for the licence server that reads it. */
    public static void requireRecipient(String named, String own) throws ServiceException {
        if (!named.equals(own)) {
            throw new ServiceException(
                    ServiceException.Kind.MALFORMED_REQUEST, "licences-file-for-other", named, own);
        }
    }

    /** Returns the fingerprint of a key. */
    public static String fingerprint(ECKey key) {
        try {
            return key.computeThumbprint().toString();
        } catch (JOSEException e) {
            throw new IllegalStateException("each Java has SHA-256", e);
        }
    }
}
