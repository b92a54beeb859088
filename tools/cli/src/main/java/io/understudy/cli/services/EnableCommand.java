package io.understudy.cli.services;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.remote.NodeClient;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code understudy service enable}: adds a built-in service to the pair, and tests it. */
@Command(name = "enable")
public final class EnableCommand extends ChangeCommand {

    @Option(names = "--instance", paramLabel = "NAME", descriptionKey = "services.instance")
    private String instance;

    @Option(names = "--address", paramLabel = "CIDR", descriptionKey = "services.address")
    private List<String> addresses = new ArrayList<>();

    @Option(names = "--group", paramLabel = "NAME", descriptionKey = "services.group")
    private String group;

    @Option(names = "--nodes", split = ",", paramLabel = "NODE", descriptionKey = "services.nodes")
    private List<String> nodes = new ArrayList<>();

    @Mixin private SettingOptions settings;

    public EnableCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        String path = path();
        NodeClient client = client();
        JsonNode form = client.get(path + "/settings");
        Map<String, String> changes = settings.changes(console, form);
        List<String> wanted = new ArrayList<>(addresses);
        if (console.terminal() && System.console() != null && !node.json()) {
            if (wanted.isEmpty() && needsAddress(client.get(path))) {
                ask(console.messages().text("services.address.ask")).ifPresent(wanted::add);
            }
            askForRequired(form, changes);
        }
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("instance", instance);
        body.put("addresses", wanted);
        body.put("settings", changes);
        if (group != null || !nodes.isEmpty()) {
            body.put("group", group);
            body.put("nodes", nodes);
        }
        return change(client, true, query -> client.post(path + "/enable" + query, body));
    }

    private boolean needsAddress(JsonNode service) {
        if (instance == null) {
            return service.path("addressRequired").asBoolean();
        }
        for (JsonNode existing : service.path("instances")) {
            if (existing.asText().equals(instance)) {
                return false;
            }
        }
        return true;
    }

    private static void askForRequired(JsonNode form, Map<String, String> changes) {
        for (JsonNode field : form.path("fields")) {
            String key = field.path("key").asText();
            if (form.path("managed").asBoolean()
                    && field.path("required").asBoolean()
                    && !field.path("set").asBoolean()
                    && !changes.containsKey(key)) {
                ask(field.path("label").asText() + ":").ifPresent(value -> changes.put(key, value));
            }
        }
    }

    private static Optional<String> ask(String question) {
        return Optional.ofNullable(System.console().readLine("%s ", question))
                .map(String::strip)
                .filter(answer -> !answer.isEmpty());
    }
}
