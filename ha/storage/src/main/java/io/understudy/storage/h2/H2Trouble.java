package io.understudy.storage.h2;

import io.understudy.core.copy.ClientFit;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import org.h2.api.ErrorCode;
import org.h2.engine.Constants;

/** Complaints of H2 and of its files, in one sentence with a next step. */
final class H2Trouble {

    private H2Trouble() {}

    /** Returns whether a version of H2 opens files that the one in here writes. */
    static boolean readsOurs(String version) {
        return ClientFit.sharesFiles(version, Constants.VERSION);
    }

    /** Says that the service could not open what a restore writes. */
    static EngineException older(Path file, String version) {
        return new EngineException(
                Phrase.of("heard.copy-older-h2", file, version, Constants.VERSION),
                Phrase.of("heard.do-newer-h2"));
    }

    /** Says what H2 complained of. */
    static EngineException of(Path file, SQLException e) {
        String what = "the H2 database " + file;
        return switch (e.getErrorCode()) {
            case ErrorCode.WRONG_USER_OR_PASSWORD ->
                    new EngineException(
                            Phrase.of("heard.copy-user-or-password", what),
                            Phrase.of("heard.do-user"),
                            e);
            case ErrorCode.DATABASE_ALREADY_OPEN_1 ->
                    new EngineException(
                            Phrase.of("heard.copy-unshared", what),
                            Phrase.of("heard.do-auto-server"),
                            e);
            case ErrorCode.DATABASE_NOT_FOUND_WITH_IF_EXISTS_1,
                    ErrorCode.DATABASE_NOT_FOUND_1,
                    ErrorCode.REMOTE_DATABASE_NOT_FOUND_1 ->
                    missing(file);
            case ErrorCode.FILE_VERSION_ERROR_1 ->
                    new EngineException(
                            Phrase.of("heard.copy-h2-files", file, Constants.VERSION),
                            Phrase.of("heard.do-newer-h2"),
                            e);
            case ErrorCode.FILE_CORRUPTED_1 ->
                    new EngineException(
                            Phrase.of("heard.copy-damaged", file),
                            Phrase.of("heard.do-other-set"),
                            e);
            default ->
                    new EngineException(
                            Phrase.of("heard.copy-says", what, said(e)),
                            Phrase.of("heard.do-trace"),
                            e);
        };
    }

    static EngineException missing(Path file) {
        return new EngineException(
                Phrase.of("heard.copy-no-h2", file), Phrase.of("heard.do-h2-place"));
    }

    /** Says what is wrong with a file. */
    static EngineException of(Path file, IOException e) {
        return new EngineException(
                Phrase.of("heard.copy-file", file, e.getClass().getSimpleName() + " " + reason(e)),
                Phrase.of("heard.do-room"),
                e);
    }

    private static String reason(IOException e) {
        return String.valueOf(e.getMessage()).lines().findFirst().orElse("");
    }

    private static String said(SQLException e) {
        // H2 appends the statement and a number of its own.
        return String.valueOf(e.getMessage())
                .lines()
                .findFirst()
                .orElse("")
                .replaceFirst("; SQL statement:.*", "")
                .replaceFirst(" \\[\\d+-\\d+\\]$", "");
    }
}
