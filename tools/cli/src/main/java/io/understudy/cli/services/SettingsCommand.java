package io.understudy.cli.services;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.text.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code understudy service settings}: shows or changes the settings of a built-in service. */
@Command(name = "settings")
public final class SettingsCommand extends ChangeCommand {

    @Mixin private SettingOptions settings;

    public SettingsCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        String path = path() + "/settings";
        NodeClient client = client();
        JsonNode form = client.get(path);
        if (settings.isEmpty()) {
            tell(form, () -> show(form));
            return ExitCode.DONE;
        }
        Map<String, Object> body = Map.of("settings", settings.changes(console, form));
        return change(client, false, query -> client.change("PUT", path + query, body));
    }

    private void show(JsonNode form) {
        if (!form.path("managed").asBoolean()) {
            console.say("services.not-managed", service());
            return;
        }
        List<List<String>> rows = new ArrayList<>();
        for (JsonNode field : form.path("fields")) {
            rows.add(
                    List.of(
                            field.path("key").asText(),
                            value(field),
                            field.path("label").asText()));
        }
        Table.print(console, rows);
        console.out().flush();
    }

    private String value(JsonNode field) {
        if (field.path("value").isTextual()) {
            return field.path("value").asText();
        }
        if (field.path("set").asBoolean()) {
            return console.messages().text("services.value-stored");
        }
        String fallback = field.path("defaultValue").asText();
        return fallback.isEmpty()
                ? "-"
                : console.messages().text("services.value-default", fallback);
    }
}
