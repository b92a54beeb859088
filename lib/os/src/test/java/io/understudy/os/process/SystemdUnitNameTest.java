package io.understudy.os.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SystemdUnitNameTest {

    @Test
    void theUnitIsFoundInBothVersionsOfControlGroups() {
        Optional<String> unit = Optional.of("understudy-node.service");
        assertEquals(unit, SystemdUnitName.in(List.of("0::/system.slice/understudy-node.service")));
        assertEquals(
                unit,
                SystemdUnitName.in(
                        List.of(
                                "4:memory:/other.service",
                                "1:name=systemd:/system.slice/understudy-node.service")));
        assertEquals(
                Optional.empty(), SystemdUnitName.in(List.of("0::/user.slice/session-3.scope")));
    }
}
