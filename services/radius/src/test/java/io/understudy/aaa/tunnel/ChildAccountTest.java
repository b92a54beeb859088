package io.understudy.aaa.tunnel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.understudy.os.process.Account;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChildAccountTest {

    @ParameterizedTest
    @ValueSource(strings = {"freerad", "radiusd", "nobody"})
    void rootSwitchesToTheUserThatTheHostHas(String user) throws Exception {
        List<String> existing = List.of(user, "nobody");
        ChildAccount account =
                ChildAccount.find(
                        name -> existing.contains(name) ? Optional.of("95") : Optional.empty());
        assertEquals(new Account(user, "95"), account.account());
    }

    @Test
    void withoutAnyUserTheChildIsNotRunAsRoot() {
        assertThrows(IOException.class, () -> ChildAccount.find(name -> Optional.empty()));
    }
}
