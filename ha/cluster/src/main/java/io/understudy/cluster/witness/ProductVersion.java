package io.understudy.cluster.witness;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/** The version of Understudy that runs here. */
public final class ProductVersion {

    private static final String RESOURCE = "/io/understudy/cluster/version.properties";
    private static final String CURRENT = read();

    private ProductVersion() {}

    /** Returns the version with its commit, such as {@code 1.0.0+67489ea5}. */
    public static String current() {
        return CURRENT;
    }

    private static String read() {
        try (InputStream in = ProductVersion.class.getResourceAsStream(RESOURCE)) {
            Properties properties = new Properties();
            properties.load(in);
            String commit = properties.getProperty("commit");
            // Sources without their Git history have no commit.
            return properties.getProperty("version")
                    + (commit.matches("[0-9a-f]+") ? "+" + commit : "");
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + RESOURCE, e);
        }
    }
}
