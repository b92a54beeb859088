package io.understudy.devices.template;

import java.util.ArrayList;
import java.util.List;

/**
 * Lines for the configuration mode of a device, with the way into the view where they belong and
 * out again.
 */
public record ConfigurationBlock(List<String> enter, List<String> lines, List<String> leave) {

    /** Returns lines that belong into no view. */
    static ConfigurationBlock of(List<String> lines) {
        return new ConfigurationBlock(List.of(), lines, List.of());
    }

    /** Returns all lines in their order; a view that the next block needs too is not left. */
    public static List<String> join(List<ConfigurationBlock> blocks) {
        List<String> all = new ArrayList<>();
        ConfigurationBlock before = of(List.of());
        for (ConfigurationBlock block : blocks) {
            if (!block.enter().equals(before.enter())) {
                all.addAll(before.leave());
                all.addAll(block.enter());
            }
            all.addAll(block.lines());
            before = block;
        }
        all.addAll(before.leave());
        return all;
    }
}
