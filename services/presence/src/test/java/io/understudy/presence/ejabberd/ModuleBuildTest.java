package io.understudy.presence.ejabberd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles single modules against the installed ejabberd. */
@Tag("full")
class ModuleBuildTest {

    @TempDir private Path directory;

    private record Result(int status, String output) {}

    @BeforeEach
    void requireEjabberd() {
        assumeTrue(EjabberdInstallation.isInstalled(), "this host has no ejabberd");
    }

    private Result run(String... command) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
        builder.environment()
                .put(
                        "ERL_LIBS",
                        EjabberdInstallation.find(EjabberdInstallation.SYSTEM_PREFIX)
                                .libraries()
                                .stream()
                                .map(Path::toString)
                                .collect(Collectors.joining(":")));
        Process process = builder.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new Result(process.waitFor(), output);
    }

    private void copy(String... names) throws Exception {
        for (String name : names) {
            try (InputStream source = EjabberdFiles.class.getResourceAsStream(name)) {
                Files.copy(source, directory.resolve(name));
            }
        }
    }

    /** The two behaviours here replace the installed ones, and add what 26.03 has added. */
    @Test
    void theBuildFailsForExactlyTheCallbacksThatAreMissing() throws Exception {
        copy(
                "build.escript",
                "mod_mam_understudy.erl",
                "mod_muc_understudy.erl",
                "understudy_sql.erl");
        Files.writeString(
                directory.resolve("mod_understudy.erl"),
                """
                -module(mod_understudy).
                -export([host/0, bare/1]).
                host() -> none.
                bare(Term) -> Term.
                """);
        Files.writeString(
                directory.resolve("mod_mam.erl"),
                """
                -module(mod_mam).
                -callback extended_fields(binary()) -> list().
                -callback additional_namespaces(binary()) -> list().
                -callback from_the_future(binary()) -> list().
                """);
        Files.writeString(
                directory.resolve("mod_muc.erl"),
                """
                -module(mod_muc).
                -callback get_nicks(binary(), binary()) -> list().
                -callback rsm_supported() -> boolean().
                -callback not_required() -> ok.
                -optional_callbacks([not_required/0]).
                """);

        Result build = run("sh", "-c", "escript build.escript . *.erl");

        assertEquals(
                List.of("this ejabberd needs mod_mam_understudy:from_the_future/1"),
                build.output().lines().map(line -> line.replaceAll(";.*", "")).toList());
        assertEquals(1, build.status());
    }

    @Test
    void theSecretOfAnUploadSlotDoesNotFollowFromTheStateOfTheDefaultGenerator() throws Exception {
        copy("build.escript", "understudy_upload.erl");
        // The build reports the calls to our other modules, which this test does not need.
        run("escript", "build.escript", ".", "understudy_upload.erl");

        Result slots =
                run(
                        "erl",
                        "-noshell",
                        "-eval",
                        """
                        [begin
                             rand:seed(exsss, 1),
                             allow = understudy_upload:on_slot_request(allow, host, user, directory, 1, en),
                             io:format("~s~n", [p1_rand:get_alphanum_string(40)])
                         end || _ <- [1, 2]], halt().""");

        assertTrue(slots.output().matches("(\\w{40}\n){2}"), slots.output());
        assertNotEquals(slots.output().substring(0, 41), slots.output().substring(41));
    }
}
