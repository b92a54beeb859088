package io.understudy.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LegacyMessagesTest {

    @Test
    void aSentenceOfANodeIsTheSamePhraseAgainWithAllThatIsInIt() {
        Phrase refused = Phrase.of("trouble.REFUSED");
        Phrase probe = Phrase.of("heard.tcp", "127.0.0.1:80", refused);
        Phrase said = Phrase.of("heard.see-log", Phrase.of("heard.service", "web", probe));
        Phrase read = LegacyMessages.parse(said.toString());
        assertEquals(said.toString(), read.toString());
        assertEquals(
                "サービス 'web'：127.0.0.1:80 の TCP プローブが失敗：接続が拒否されました。ログを確認して設定を修正してください",
                read.in(Locale.JAPAN));
    }

    @Test
    void whatNoPhraseSaysStaysAsItIs() {
        String foreign = "FATAL: no pg_hba.conf entry for host $1 {0}";
        assertEquals(foreign, LegacyMessages.parse(foreign).in(Locale.KOREA));
        assertEquals("", LegacyMessages.parse("").in(Locale.KOREA));
    }

    @Test
    void everyReleasedSentenceIsShownInTheCurrentWording() {
        LegacyMessages.texts()
                .forEach(
                        (key, text) -> {
                            Phrase current =
                                    Phrase.of(
                                            key, "v0", "v1", "v2", "v3", "v4", "v5", "v6", "v7",
                                            "v8", "v9");
                            Phrase read = LegacyMessages.parse(text.replaceAll("\\{(\\d)}", "v$1"));
                            assertTrue(current.known(), key);
                            assertEquals(current.toString(), read.toString());
                            assertEquals(current.in(Locale.JAPAN), read.in(Locale.JAPAN), key);
                        });
    }

    @Test
    void anEventTellsItsCauseInTheReadersLanguage() {
        Map<String, String> stored =
                Map.of("node", "beta", "why", "its process ended with status 3");
        Map<String, Object> details = Phrase.merged(stored, LegacyMessages.parse(stored));
        assertEquals(
                "서비스",
                Messages.in(Locale.KOREA)
                        .event("SERVICE_FAILED", Optional.empty(), details)
                        .replaceAll(".*(서비스).*상태 3\\(으\\)로 끝났습니다.*", "$1"));
        assertEquals(
                "A critical service of - failed on beta: its process ended with status 3.",
                Messages.in(Locale.ENGLISH).event("SERVICE_FAILED", Optional.empty(), details));
    }
}
