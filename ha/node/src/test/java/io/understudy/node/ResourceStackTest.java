package io.understudy.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.os.io.ResourceStack;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ResourceStackTest {

    @Test
    void closesEachResourceOnceInReverseOrderEvenIfOneFails() {
        List<String> closed = new ArrayList<>();
        ResourceStack resources = new ResourceStack();
        resources.add(() -> closed.add("peers"));
        resources.add(
                () -> {
                    throw new IOException("disk failed");
                });
        resources.add(() -> closed.add("loops"));

        resources.close();
        resources.close();

        assertEquals(List.of("loops", "peers"), closed);
    }
}
