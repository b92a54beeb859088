package io.understudy.cli.aaa;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.aaa.policy.QuotaType;
import io.understudy.cli.remote.NodeClient;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import picocli.CommandLine.Option;

/**
 * The options that set quotas and pools. An omitted one keeps its field, an empty one clears it.
 */
final class LimitFields {

    @Option(names = "--quota", paramLabel = "NAME=LIMIT", descriptionKey = "aaa.option.quota")
    private Map<String, String> quotas = new LinkedHashMap<>();

    @Option(
            names = "--send-remaining",
            paramLabel = "NAME=ATTRIBUTE",
            descriptionKey = "aaa.option.remaining")
    private Map<String, String> replies = new LinkedHashMap<>();

    @Option(names = "--throttle", paramLabel = "ATTRIBUTES", descriptionKey = "aaa.option.throttle")
    private String throttle;

    @Option(names = "--pool", paramLabel = "POOL", descriptionKey = "aaa.option.address-pool")
    private String pool;

    @Option(
            names = "--framed-prefix-pool",
            paramLabel = "POOL",
            descriptionKey = "aaa.option.framed-pool")
    private String framedPrefixPool;

    @Option(
            names = "--delegated-prefix-pool",
            paramLabel = "POOL",
            descriptionKey = "aaa.option.delegated-pool")
    private String delegatedPrefixPool;

    void applyTo(ObjectNode request) {
        Map<String, ObjectNode> byName = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        request.path("quotas")
                .forEach(quota -> byName.put(quota.path("attribute").asText(), quota.deepCopy()));
        Function<String, ObjectNode> quota =
                name ->
                        byName.computeIfAbsent(
                                name,
                                any -> NodeClient.JSON.createObjectNode().put("attribute", name));
        replies.forEach((name, reply) -> quota.apply(name).put("reply", reply));
        quotas.forEach(
                (name, limit) -> {
                    if (limit.isEmpty() && QuotaType.named(name).isPresent()) {
                        byName.remove(QuotaType.named(name).orElseThrow().attribute());
                    } else {
                        quota.apply(name).put("limit", limit);
                    }
                });
        request.putArray("quotas").addAll(byName.values());
        PolicyFields.set(request, "throttle", throttle);
        PolicyFields.set(request, "pool", pool);
        PolicyFields.set(request, "framedPrefixPool", framedPrefixPool);
        PolicyFields.set(request, "delegatedPrefixPool", delegatedPrefixPool);
    }
}
