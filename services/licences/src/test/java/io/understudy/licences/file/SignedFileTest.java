package io.understudy.licences.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import io.understudy.licences.view.LicensedHost;
import io.understudy.part.control.ServiceException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SignedFileTest {

    private static final HostIdentity CONTENT =
            new HostIdentity(
                    new LicensedHost("alpha", "AB-CD", "large"),
                    "研发部",
                    List.of(),
                    new LicenceContact("大学", "李", "", "", "li@example.org"),
                    new LicenceContact(),
                    List.of());

    private final ECKey key = new ECKeyGenerator(Curve.P_256).generate();
    private final String text = SignedFile.write(SignedKind.HOST, "alpha", CONTENT, key).text();

    SignedFileTest() throws JOSEException, ServiceException {}

    private static String refusal(String file) {
        return assertThrows(
                        ServiceException.class,
                        () ->
                                SignedFile.read(
                                        file.getBytes(StandardCharsets.UTF_8), SignedKind.HOST))
                .key();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "x-UTF-16LE-BOM", "GB18030"})
    void aFileIsReadQuotedInAMailInAnyEncoding(String encoding) throws Exception {
        String mail = "请查收：\r\n\r\n> " + text.replace("\n", " \r\n> ") + "\r\n谢谢";
        SignedFile read = SignedFile.read(mail.getBytes(encoding), SignedKind.HOST);
        assertEquals(CONTENT, read.content(HostIdentity.class));
        assertEquals(SignedFile.fingerprint(key), read.signer());
    }

    @Test
    void anyChangedLineAndAnyCutIsCalledDamaged() {
        List<String> lines = text.lines().toList();
        for (int i = 1; i < lines.size() - 1; i++) {
            String line = lines.get(i);
            String changed = (line.startsWith("Q") ? "A" : "Q") + line.substring(1);
            assertEquals(
                    "licences-file-damaged",
                    refusal(text.replace(line + "\n", changed + "\n")),
                    "line " + i);
            assertEquals(
                    "licences-file-damaged",
                    refusal(String.join("\n", lines.subList(0, i))),
                    "cut at " + i);
        }
        assertEquals("licences-file-none", refusal(""));
        assertEquals("licences-file-none", refusal("name,count\n"));
    }

    @Test
    void filesOfEarlierReleasesHaveNoContactsAndNoGrants() throws Exception {
        String host = "{\"node\":\"alpha\",\"id\":\"AB-CD\",\"hostClass\":\"large\"}";
        String request = "{\"host\":%s,\"applicant\":\"IT\",\"replaces\":[]}".formatted(host);
        String licence =
                """
                {"recipient":"key","licence":"1","product":"NMS","main":%s,"ends":"","replaces":[]}
                """
                        .formatted(host);
        assertEquals(
                new HostIdentity(
                        CONTENT.host(),
                        "IT",
                        List.of(),
                        new LicenceContact(),
                        new LicenceContact(),
                        List.of()),
                new SignedFile(SignedKind.HOST, "key", request).content(HostIdentity.class));
        assertEquals(
                new PairLicence("key", "1", "NMS", CONTENT.host(), "", List.of(), List.of()),
                new SignedFile(SignedKind.PAIR, "key", licence).content(PairLicence.class));
    }

    @Test
    void aContentThatLacksAFieldIsCalledDamaged() throws Exception {
        byte[] file =
                SignedFile.write(SignedKind.HOST, "x", Map.of("applicant", "x"), key)
                        .text()
                        .getBytes(StandardCharsets.UTF_8);
        SignedFile read = SignedFile.read(file, SignedKind.HOST);
        assertEquals(
                "licences-file-damaged",
                assertThrows(ServiceException.class, () -> read.content(HostIdentity.class)).key());
    }
}
