package io.understudy.licences.name;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NameCheckTest {

    private static List<String> words(String text) {
        return text == null ? List.of() : List.of(text.split(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.12, 10.0.0.12, 10.0.0.12, false, , true",
        "10.0.0.5, 10.0.0.5, 10.0.0.12, false, NOT_VIRTUAL, false",
        "10.0.0.5, 10.0.0.5, 10.0.0.12, true, , true",
        "10.0.0.12, 10.0.0.12, 10.0.0.12 fd00::12, false, BOTH_FAMILIES, false",
        "lic.example.org, 10.0.0.12 fd00::12, 10.0.0.12 fd00::12, false, , true",
        "lic.example.org, 10.0.0.5, 10.0.0.12, false, NOT_VIRTUAL, true",
        "lic.example.org, , 10.0.0.12, false, NOT_RESOLVED, true"
    })
    void aNameHasToLeadToWhicheverNodeServes(
            String name,
            String resolved,
            String virtual,
            boolean alone,
            String findings,
            boolean possible) {
        assertEquals(
                new NameCheck(words(findings), possible),
                NameCheck.of(
                        ProductName.read(name).orElseThrow(),
                        words(resolved),
                        words(virtual),
                        alone));
    }

    @ParameterizedTest
    @CsvSource({
        "' Lic.Example.ORG. ', https://lic.example.org:1",
        "１０．０．０．１２, https://10.0.0.12:1",
        "[FD00::12], https://[fd00:0:0:0:0:0:0:12]:1",
        "许可.example, https://xn--jpr111k.example:1",
        "10.0.0.256,",
        "10.0.0,",
        "lic:8444,",
        "https://lic,",
        "a_b,",
        "-a,",
        "'',",
        "::g,"
    })
    void aNameIsReadAsPeopleTypeIt(String typed, String url) {
        assertEquals(Optional.ofNullable(url), ProductName.read(typed).map(name -> name.url(1)));
    }
}
