package io.understudy.devices.view;

import java.util.Map;

/**
 * A device's trouble.
 *
 * @param cause like {@code NOT_REACHED}
 * @param values for the text of the page
 * @param words in English
 */
public record DeviceTrouble(String cause, Map<String, String> values, String words) {}
