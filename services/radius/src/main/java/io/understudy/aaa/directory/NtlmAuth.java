package io.understudy.aaa.directory;

import io.understudy.os.process.Command;
import io.understudy.os.process.CommandResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Has a domain controller verify an MS-CHAPv2 response, through Samba's {@code ntlm_auth}. The
 * response goes to its standard input: in a process list it would allow cracking the password.
 */
final class NtlmAuth {

    private static final long TIMEOUT_SECONDS = 3;

    /** The helper protocol reports an NT status only as English text, in a short or long form. */
    private static final List<Map.Entry<Pattern, AccountObstacle>> ERRORS =
            List.of(
                    error(
                            "wrong.password|logon.failure|logon is invalid|password is not correct",
                            AccountObstacle.WRONG_PASSWORD),
                    error("no.such.user|account does not exist", AccountObstacle.UNKNOWN),
                    error("account.*locked", AccountObstacle.LOCKED),
                    error(
                            "password.(has )?expired|must.change|must be changed",
                            AccountObstacle.OLD_PASSWORD),
                    error("account.(is currently )?disabled", AccountObstacle.DISABLED),
                    error("account.(has )?expired", AccountObstacle.EXPIRED),
                    error(
                            "logon.hours|invalid.workstation|account.*restrict",
                            AccountObstacle.RESTRICTED));

    private NtlmAuth() {}

    private static Map.Entry<Pattern, AccountObstacle> error(String text, AccountObstacle meaning) {
        return Map.entry(Pattern.compile(text, Pattern.CASE_INSENSITIVE), meaning);
    }

    /**
     * Verifies the response of an account that LDAP has found. Blocks for three seconds at most.
     *
     * @return the answer with its session key, or a refusal
     * @throws IOException if the domain has said nothing about the user
     */
    static DirectoryAnswer verify(
            List<String> program, DirectoryAnswer found, Credential.MsChap credential)
            throws IOException {
        String request =
                """
                Username:: %s
                NT-Domain:: %s
                LANMAN-Challenge: %s
                NT-Response: %s
                Request-User-Session-Key: Yes
                .
                """
                        .formatted(
                                base64(found.account()),
                                base64(found.domain()),
                                HexFormat.of().formatHex(credential.challenge()),
                                HexFormat.of().formatHex(credential.response()));
        String output = run(program, request);
        String key = field(output, "User-Session-Key");
        if (field(output, "Authenticated").equals("Yes")) {
            if (!key.matches("\\p{XDigit}{32}")) {
                throw new IOException("it returned no session key");
            }
            return found.withSessionKey(HexFormat.of().parseHex(key));
        }
        String error = field(output, "Authentication-Error");
        return ERRORS.stream()
                .filter(known -> known.getKey().matcher(error).find())
                .findFirst()
                .map(known -> DirectoryAnswer.against(known.getValue()))
                .orElseThrow(() -> new IOException(error.isEmpty() ? output.strip() : error));
    }

    private static String run(List<String> program, String request) throws IOException {
        List<String> command = new ArrayList<>(program);
        command.addAll(List.of("--helper-protocol=ntlm-server-1", "--allow-mschapv2"));
        CommandResult result =
                Command.of(command).input(request).run(Duration.ofSeconds(TIMEOUT_SECONDS));
        if (result.timedOut()) {
            throw new IOException("no answer within " + TIMEOUT_SECONDS + " s");
        }
        return result.output();
    }

    private static String field(String output, String name) {
        return output.lines()
                .filter(line -> line.startsWith(name + ": "))
                .map(line -> line.substring(name.length() + 2))
                .findFirst()
                .orElse("");
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
