package io.understudy.web.part;

import io.understudy.node.face.RefusedException;
import io.understudy.web.problem.Malformed;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** Paths by which a part is asked, whatever signs people have written. */
public final class PartPath {

    private static final int MOST_ROWS = 500;
    private static final int USUAL_ROWS = 50;

    private PartPath() {}

    /** Returns how many rows of a list are asked for; refuses what a part would not give. */
    public static long limit(String given) throws RefusedException {
        return Malformed.number("limit", given, 1, MOST_ROWS, USUAL_ROWS);
    }

    /** Returns a path with a query; parameters that are null or empty are left out. */
    public static String of(String path, Object... parameters) {
        StringBuilder text = new StringBuilder(path);
        for (int i = 0; i < parameters.length; i += 2) {
            if (parameters[i + 1] != null && !parameters[i + 1].toString().isEmpty()) {
                text.append(text.indexOf("?") < 0 ? '?' : '&')
                        .append(parameters[i])
                        .append('=')
                        .append(word(parameters[i + 1].toString()));
            }
        }
        return text.toString();
    }

    /** Returns a name as it may stand in a path. */
    public static String word(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
