package io.understudy.devices.template;

import io.understudy.devices.intent.FactDifference;
import java.util.Optional;

/**
 * One change of a device, and its way back.
 *
 * @param difference what it mends; empty for what only prepares the next change
 * @param told what the device is told
 * @param back what undoes it
 */
public record TemplateChange(
        Optional<FactDifference> difference, ConfigurationBlock told, ConfigurationBlock back) {}
