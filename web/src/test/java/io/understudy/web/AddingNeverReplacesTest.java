package io.understudy.web;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.os.io.ResourceStack;
import io.understudy.web.aaa.SampleCampus;
import io.understudy.web.devices.SampleDevices;
import io.understudy.web.licences.BusyLicences;
import io.understudy.web.presence.PresenceFixture;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each kind of object is added twice under one name, as the console's forms do it. */
@Tag("servers")
class AddingNeverReplacesTest {

    @TempDir private static Path data;
    private static final ResourceStack OPEN = new ResourceStack();
    private static RestServer server;

    @BeforeAll
    static void start() throws Exception {
        OPEN.add(SampleCampus.start(data.resolve("run")));
        OPEN.add(new SampleDevices(data.resolve("run")));
        OPEN.add(new BusyLicences(data));
        OPEN.add(new PresenceFixture(data.resolve("run")));
        server =
                OPEN.add(
                        new RestServer(Files.writeString(data.resolve("token"), RestServer.TOKEN)));
    }

    @AfterAll
    static void stop() {
        OPEN.close();
    }

    private static int send(String request, String json) throws Exception {
        String[] words = request.split(" ");
        return server.send(
                        server.operator(words[1])
                                .header("Content-Type", "application/json")
                                .method(
                                        words[0],
                                        HttpRequest.BodyPublishers.ofString(
                                                json.replace('\'', '"'))))
                .statusCode();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
            /aaa/users         | POST /aaa/users                 | {'name':'kim','password':'x','note':'a'}        |                                | {'name':'kim','password':'y'}
            /aaa/groups        | PUT /aaa/groups/lab             | {'vlan':'7','version':'none'}                   |                                | {'version':'none'}
            /aaa/groups        | PUT /aaa/groups/bare            | {'version':'none'}                              |                                | {'vlan':'7','version':'none'}
            /aaa/groups        | PUT /aaa/groups/pad             | {'vlan':'7','version':'none'}                   | PUT /aaa/groups/%20pad%20      | {'version':'none'}
            /licences/accounts/1 | POST /licences/accounts/1/entitlements | {'name':'PO-7','product':'Router','count':50,'version':'none'} |        | {'name':' PO-7 ','product':'Router','count':5,'version':'none'}
            /aaa/limits/groups | PUT /aaa/groups/floor           | {'vlan':'8','version':'none'}                   | PUT /aaa/limits/group?name=floor | {'quotas':[{'attribute':'Max-Daily-Session','limit':'1 h'}],'version':'none'}
            /aaa/device-groups | POST /aaa/device-groups         | {'name':'core','devices':['192.0.2.0/24']}      |                                | {'name':'core','devices':['192.0.2.1']}
            /aaa/devices       | POST /aaa/devices               | {'address':'192.0.2.1','secret':'0123456789abcdef'} |                            | {'address':'192.0.2.1','name':'b','secret':'0123456789abcdef'}
            /devices           | POST /devices                   | {'address':'192.0.2.7','note':'a'}              |                                | {'address':'192.0.2.7'}
            /devices/groups    | PUT /devices/groups/hall        | {'note':'a','version':'none'}                   |                                | {'version':'none'}
            /licences/accounts | POST /licences/accounts         | {'name':'Sales','note':'a'}                     |                                | {'name':'Sales'}
            /licences/accounts/1 | POST /licences/accounts/1/entitlements | {'name':'PO-1001','product':'Router','count':50,'version':'none'} |     | {'name':'PO-1001','product':'Firewall','count':5,'version':'none'}
            /licences/pair     | POST /licences/pair/classes     | {'name':'huge','backs':['small'],'version':'none'} |                             | {'name':'huge','backs':['large'],'version':'none'}
            /presence/users    | POST /presence/users/kim        | {'password':'a long password 1','groups':['a']} |                                | {'password':'a long password 2'}
            /people/accounts   | POST /people/accounts           | {'name':'lee','password':'a long password 1'}   |                                | {'name':'LEE','role':'operator','password':'a long password 2'}
            /people/accounts   | POST /people/tokens             | {'name':'deploy'}                               | POST /people/accounts          | {'name':'deploy','password':'a long password 1'}
            /people/tokens     | POST /people/tokens             | {'name':'monitor'}                              |                                | {'name':'monitor','role':'operator'}
            """)
    void theSecondIsRefusedAndTheFirstStays(
            String list, String add, String first, String other, String second) throws Exception {
        assertEquals(2, send(add, first) / 100);
        String before = server.get(list).body();

        assertEquals(409, send(other == null ? add : other, second));
        assertEquals(before, server.get(list).body());
    }
}
