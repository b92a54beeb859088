package io.understudy.os.io;

import java.io.IOException;

/** An input stream that can move to a position without reading the bytes before it. */
public interface Seekable {
    long size();

    void seek(long position) throws IOException;
}
