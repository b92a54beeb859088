package io.understudy.node.face;

import java.util.Map;

/**
 * One group as its group file has it, for programs that change a part of it.
 *
 * @param version the configuration in force that it is from, the tag to expect when applying
 * @param group the tree of the group file; applied as it is, it changes nothing
 */
public record GroupTree(String version, Map<String, Object> group) {}
