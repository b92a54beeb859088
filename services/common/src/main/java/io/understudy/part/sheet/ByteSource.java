package io.understudy.part.sheet;

import java.io.IOException;
import java.io.InputStream;

/** Content that can be read more than once, such as a file. */
@FunctionalInterface
public interface ByteSource {

    /** Opens a new stream at the first byte. The caller closes it. */
    InputStream open() throws IOException;
}
