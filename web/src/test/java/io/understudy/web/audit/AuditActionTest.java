package io.understudy.web.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.understudy.access.audit.model.AuditRecord;
import io.understudy.backup.api.CopyRequest;
import io.understudy.cluster.peer.PeerJson;
import io.understudy.text.Phrase;
import io.understudy.web.security.Needs;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuditActionTest {

    @Test
    void everyChangeAndExportHasAnAction() {
        Set<String> missing = new TreeSet<>();
        for (JavaClass resource :
                new ClassFileImporter()
                        .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                        .importPackages("io.understudy.web")) {
            if (resource.isAnnotatedWith(Path.class)) {
                for (Method method : resource.reflect().getMethods()) {
                    auditedRoute(resource.getAnnotationOfType(Path.class).value(), method)
                            .ifPresent(missing::add);
                }
            }
        }
        assertTrue(
                missing.containsAll(List.of("PUT configuration", "GET audit")), missing::toString);
        AuditAction.ROUTES.forEach(route -> missing.remove(route.request()));
        assertEquals(Set.of(), missing, "Add these routes to actions.txt");
    }

    private static Optional<String> auditedRoute(String base, Method method) {
        Path own = method.getAnnotation(Path.class);
        String path =
                (own == null ? base : base + "/" + own.value())
                        .replaceAll("\\{\\w+: \\.\\+}", "**")
                        .replaceAll("\\{[^}]*}", "*");
        Needs needs = method.getAnnotation(Needs.class);
        boolean export =
                String.valueOf(method.getAnnotation(Produces.class)).contains("csv")
                        || (needs != null && AuditFilter.READS_ROWS.contains(needs.value()));
        return Stream.of(method.getAnnotations())
                .flatMap(
                        one ->
                                Stream.ofNullable(
                                        one.annotationType().getAnnotation(HttpMethod.class)))
                .map(HttpMethod::value)
                .filter(verb -> export || !verb.equals("GET"))
                .map(verb -> verb + " " + path)
                .findFirst();
    }

    @Test
    void everyLineIsReachableAndHasItsTexts() {
        for (AuditAction.Route route : AuditAction.ROUTES) {
            String request = route.request().replace('*', 'x');
            Phrase done = AuditAction.describe(request, "", "alpha", "DONE");
            assertEquals("audited." + route.verb(), done.key(), request);
            assertTrue(done.known() && done.find("object." + route.object()).isPresent(), request);
            assertTrue(AuditAction.describe(request, "", "alpha", "FAILED").known(), request);
        }
        for (CopyRequest.Kind kind : CopyRequest.Kind.values()) {
            assertTrue(
                    new AuditAction(kind.name(), Phrase.plain("")).text("DONE").known(),
                    kind::name);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "POST instances/demo/services/radius/stop, DONE, Stopped radius of demo on alpha",
        "POST instances/demo/services/radius/stop, FORBIDDEN, Stop radius of demo on alpha",
        "DELETE aaa/users/host/{1}, DONE, Deleted RADIUS user host/{1}",
        "GET aaa/users, FORBIDDEN, Read aaa/users",
        "arbiter drill beta, DONE, Tested the fencing of beta",
        "POST of/another/release, DONE, POST of/another/release",
        "-, UNAUTHENTICATED, Rejected request"
    })
    void recordOfAnEarlierReleaseGetsItsActionFromTheRoute(
            String object, String outcome, String action) throws IOException {
        String line =
                "{'number':1,'times':1,'member':'alpha','object':'%s','outcome':'%s'}"
                        .formatted(object, outcome)
                        .replace('\'', '"');
        AuditRecord stored =
                PeerJson.read(line.getBytes(StandardCharsets.UTF_8), AuditRecord.class);
        assertEquals(action, AuditAction.addTo(stored).action().toString());
    }
}
