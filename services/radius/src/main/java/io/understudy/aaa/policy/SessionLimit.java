package io.understudy.aaa.policy;

/**
 * How many sessions a user may have at once.
 *
 * @param rule the row that says so
 */
public record SessionLimit(int most, String rule) {

    static SessionLimit read(String value, String rule) {
        if (!value.strip().matches("\\d{1,6}")) {
            throw new IllegalArgumentException("'" + value + "' is no number of sessions");
        }
        return new SessionLimit(Integer.parseInt(value.strip()), rule);
    }
}
