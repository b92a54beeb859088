package io.understudy.systemtests.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.understudy.systemtests.Cluster;
import io.understudy.systemtests.Layout;
import io.understudy.systemtests.NodeApi;
import io.understudy.systemtests.PartServices;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A product on a host of its own, with the shell's client, at an address that the kernels move. */
@Tag("system")
@Tag("slow")
@Order(21)
@ExtendWith(LabExtension.OnPayara.class)
class ProductsIT {

    private static final JsonMapper JSON = new JsonMapper();
    private static final Duration LIMIT = Duration.ofSeconds(90);

    @TempDir private Path directory;

    @AfterAll
    static void close(LabExtension.Shared shared) {
        shared.close();
    }

    private static JsonNode post(NodeApi node, String path, String json) throws IOException {
        NodeApi.Answer answer = node.part("POST", "licences/" + path, json);
        assertEquals(200, answer.status(), answer::body);
        return JSON.readTree(answer.body());
    }

    private Process client(Lab lab, String... words) throws IOException {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "sh",
                                "../../config/licences/client.sh",
                                directory.resolve("state").toString()));
        command.addAll(List.of(words));
        return new ProcessBuilder(lab.place(Wires.CLIENT).command(command))
                .redirectErrorStream(true)
                .start();
    }

    private static JsonNode standing(Process client) throws Exception {
        String said = new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, client.waitFor(), said);
        return JSON.readTree(said).get("standing");
    }

    @Test
    void aReportAtTheVirtualAddressIsCountedOnceThoughTheHostLosesItsPower(Lab lab)
            throws IOException {
        lab.asClient(
                () -> {
                    reportThroughALossOfPower(lab);
                    return null;
                });
    }

    private void reportThroughALossOfPower(Lab lab) throws Exception {
        Cluster cluster = lab.cluster();
        String active = cluster.active();
        cluster.awaitWhole(active);
        Path files = cluster.layout().directory();
        Files.writeString(
                files.resolve("licences.key"), Base64.getEncoder().encodeToString(new byte[32]));
        Path settings =
                Files.writeString(
                        files.resolve("licences.properties"),
                        "licences.key-file=licences.key\nlicences.host-file=${UNDERSTUDY_NODE}.properties\n");
        cluster.apply(PartServices.with(lab.group("delay: 5s, restarts: 3"), "licences", settings));
        NodeApi node = cluster.node(active);
        PartServices.await(node, "licences/pair", LIMIT, pair -> pair.get("hosts").size() == 2);
        JsonNode name = PartServices.await(node, "licences", LIMIT, any -> true).get("name");
        assertEquals("https://" + Lab.VIRTUAL_4 + ":8444", name.get("url").asText());
        assertEquals("[\"BOTH_FAMILIES\"]", name.get("findings").toString());

        JsonNode account = post(node, "accounts", "{\"name\":\"Lab\"}").at("/account/id");
        Path token =
                Files.writeString(
                        directory.resolve("token"),
                        post(node, "accounts/" + account + "/tokens", "{\"days\":1,\"most\":1}")
                                .get("token")
                                .asText());
        Path authority =
                Files.writeString(
                        directory.resolve("authority.pem"),
                        PartServices.await(node, "licences/address", LIMIT, any -> true)
                                .get("authority")
                                .asText());
        standing(
                client(
                        lab,
                        "register",
                        name.get("url").asText(),
                        authority.toString(),
                        token.toString(),
                        "Router"));
        standing(client(lab, "report", "1"));

        Process underWay = client(lab, "report", "2");
        lab.cutPower(active);
        assertEquals(2, standing(underWay).get("reports").asInt());
        JsonNode after = standing(client(lab, "report", "3"));
        assertEquals(
                List.of(3, 3), List.of(after.get("reports").asInt(), after.get("used").asInt()));
        assertEquals(Layout.other(active), cluster.active());
    }
}
