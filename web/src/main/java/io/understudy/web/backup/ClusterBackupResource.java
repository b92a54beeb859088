package io.understudy.web.backup;

import io.understudy.backup.api.ClusterBackups;
import io.understudy.backup.api.ClusterBackups.BackupScheduleChange;
import io.understudy.core.view.ClusterBackupView;
import io.understudy.core.view.ClusterBackupView.BackupActivity;
import io.understudy.core.view.ClusterBackupView.BackupArchive;
import io.understudy.core.view.ClusterBackupView.BackupArchives;
import io.understudy.core.view.ClusterBackupView.BackupRun;
import io.understudy.core.view.ClusterBackupView.BackupSchedule;
import io.understudy.core.view.ClusterBackupView.RestoredDatabaseView;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.InvalidConfigurationException;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import io.understudy.web.audit.AuditNote;
import io.understudy.web.audit.RecordedChange;
import io.understudy.web.node.Subsystems;
import io.understudy.web.problem.Malformed;
import io.understudy.web.security.Asked;
import io.understudy.web.security.Caller;
import io.understudy.web.security.Needs;
import io.understudy.web.text.Texts;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.Locale;
import java.util.Objects;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** Encrypted archives of the whole cluster, and their schedule. */
@Path("cluster-backup")
@RequestScoped
public class ClusterBackupResource {

    private static final String READ = "backup.read";
    private static final String MANAGE = "backup.manage";
    private static final String PLAIN_HTTP = "Sent from another host without HTTPS";
    private static final String NO_ARCHIVE = "No reachable node has this archive";
    private static final String BAD_PASSPHRASE = "The passphrase is missing or too short";

    @Inject private Subsystems source;

    /**
     * The passphrase for one job.
     *
     * @param passphrase null for that of the schedule
     * @param local true to write into the node's data directory, whatever the schedule says
     */
    public record BackupRequest(String passphrase, Boolean local) {

        @Override
        public String toString() {
            return "BackupRequest";
        }
    }

    /**
     * What to restore.
     *
     * @param database NAME or INSTANCE/NAME; null if there is only one
     * @param time in the node's zone unless it names one; null for the newest data
     * @param archive an archive or a backup set; null for the one that suits the time
     * @param passphrase null for that of the schedule
     */
    public record RestoreRequest(String database, String time, String archive, String passphrase) {
        @Override
        public String toString() {
            return "RestoreRequest";
        }
    }

    /** The instance whose standby is checked. */
    public record ContentCheckRequest(String instance) {}

    /** Shows the state. */
    @GET
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("cluster.read")
    @Operation(summary = "Show whether the cluster has a recent backup")
    @APIResponse(responseCode = "200", description = "The state")
    public ClusterBackupView showClusterBackup(@Context HttpServletRequest request)
            throws RefusedException {
        return source.backups().status(locale(request));
    }

    /** Lists the archives. */
    @GET
    @Path("archives")
    @Produces(MediaType.APPLICATION_JSON)
    @Needs(READ)
    @Operation(summary = "List the archives of all nodes")
    @APIResponse(responseCode = "200", description = "The archives, newest first")
    public BackupArchives listArchives() throws RefusedException {
        return source.backups().archives();
    }

    /** Starts a backup. */
    @POST
    @Path("archives")
    @Consumes(MediaType.APPLICATION_JSON)
    @Produces(MediaType.APPLICATION_JSON)
    @Needs(MANAGE)
    @Operation(summary = "Start a backup of the whole cluster")
    @APIResponse(
            responseCode = "202",
            description = "The run has started",
            content = @Content(schema = @Schema(implementation = BackupRun.class)))
    @APIResponse(responseCode = "403", description = PLAIN_HTTP)
    @APIResponse(responseCode = "409", description = "A backup is running")
    @APIResponse(responseCode = "422", description = BAD_PASSPHRASE)
    public Response createArchive(
            BackupRequest body,
            @Context HttpServletRequest request,
            @Context SecurityContext caller)
            throws RefusedException, InvalidConfigurationException {
        requireSecure(request);
        boolean local = body != null && Boolean.TRUE.equals(body.local());
        String by = Caller.of(caller).getName();
        return accepted(source.backups().create(passphrase(body), local, by), request);
    }

    /** Streams an archive. */
    @GET
    @Path("archives/{name}")
    @Produces(MediaType.APPLICATION_OCTET_STREAM)
    @Needs(MANAGE)
    @Operation(summary = "Download an archive")
    @APIResponse(
            responseCode = "200",
            description = "The encrypted archive",
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_OCTET_STREAM,
                            schema = @Schema(implementation = String.class, format = "binary")))
    @APIResponse(responseCode = "403", description = PLAIN_HTTP)
    @APIResponse(responseCode = "404", description = NO_ARCHIVE)
    public Response downloadArchive(
            @PathParam("name") String name, @Context HttpServletRequest request)
            throws RefusedException {
        requireSecure(request);
        ClusterBackups.Download download = source.backups().download(name);
        return Response.ok(download.content(), MediaType.APPLICATION_OCTET_STREAM)
                .header(HttpHeaders.CONTENT_LENGTH, download.bytes())
                // After a failure, the client would otherwise wait for the missing bytes.
                .header("Connection", "close")
                .header(
                        HttpHeaders.CONTENT_DISPOSITION,
                        "attachment; filename=\"" + download.archive().name() + "\"")
                .build();
    }

    /** Starts checking an archive. */
    @POST
    @Path("archives/{name}/verify")
    @Consumes(MediaType.APPLICATION_JSON)
    @Produces(MediaType.APPLICATION_JSON)
    @Needs(MANAGE)
    @Operation(summary = "Read and check a whole archive")
    @APIResponse(
            responseCode = "202",
            description = "The run has started; a wrong passphrase makes it fail",
            content = @Content(schema = @Schema(implementation = BackupRun.class)))
    @APIResponse(responseCode = "403", description = PLAIN_HTTP)
    @APIResponse(responseCode = "404", description = NO_ARCHIVE)
    @APIResponse(responseCode = "409", description = "An archive is being verified")
    @APIResponse(responseCode = "422", description = BAD_PASSPHRASE)
    public Response verifyArchive(
            @PathParam("name") String name,
            BackupRequest body,
            @Context HttpServletRequest request,
            @Context SecurityContext caller)
            throws RefusedException, InvalidConfigurationException {
        requireSecure(request);
        String by = Caller.of(caller).getName();
        return accepted(source.backups().verify(name, passphrase(body), by), request);
    }

    /** Deletes an archive. */
    @DELETE
    @Path("archives/{name}")
    @Produces(MediaType.APPLICATION_JSON)
    @Needs(MANAGE)
    @Operation(summary = "Delete an archive")
    @APIResponse(responseCode = "200", description = "The deleted archive")
    @APIResponse(responseCode = "404", description = NO_ARCHIVE)
    public BackupArchive deleteArchive(@PathParam("name") String name) throws RefusedException {
        return source.backups().delete(name);
    }

    /** Shows the activity of all nodes. */
    @GET
    @Path("activity")
    @Produces(MediaType.APPLICATION_JSON)
    @Needs(READ)
    @Operation(
            summary =
                    "List the recent restores, drills and content checks, and the restored databases")
    @APIResponse(responseCode = "200", description = "The runs, newest first, and the databases")
    public BackupActivity showBackupActivity(@Context HttpServletRequest request)
            throws RefusedException {
        return source.backups().activity(locale(request));
    }

    /** Starts a restore. */
    @POST
    @Path("restores")
    @Consumes(MediaType.APPLICATION_JSON)
    @Produces(MediaType.APPLICATION_JSON)
    @Needs(MANAGE)
    @Operation(summary = "Restore a database beside the live one")
    @APIResponse(
            responseCode = "202",
            description = "The run has started",
            content = @Content(schema = @Schema(implementation = BackupRun.class)))
    @APIResponse(responseCode = "400", description = "The time is malformed or ambiguous")
    @APIResponse(responseCode = "403", description = PLAIN_HTTP)
    @APIResponse(responseCode = "404", description = "There is no such replicated database")
    @APIResponse(responseCode = "409", description = "The database is being restored")
    @APIResponse(responseCode = "422", description = BAD_PASSPHRASE)
    public Response restoreDatabase(
            RestoreRequest body,
            @Context HttpServletRequest request,
            @Context SecurityContext caller)
            throws RefusedException, InvalidConfigurationException {
        requireSecure(request);
        if (body == null) {
            throw Malformed.lacks("database");
        }
        Response started =
                accepted(
                        source.backups()
                                .restore(
                                        body.database(),
                                        body.time(),
                                        body.archive(),
                                        body.passphrase(),
                                        Caller.of(caller).getName()),
                        request);
        AuditNote.name(request, Objects.toString(body.database(), ""));
        AuditNote.comment(
                request,
                Objects.toString(body.database(), "")
                        + " "
                        + Objects.toString(body.time(), "latest"));
        return started;
    }

    /** Replaces a live database. */
    @POST
    @Path("restores/{id}/replace")
    @Produces(MediaType.APPLICATION_JSON)
    @Needs(MANAGE)
    @Operation(
            summary =
                    "Stop the instance, put a restored database in the place of the live one, and start it")
    @APIResponse(
            responseCode = "202",
            description = "The run has started",
            content = @Content(schema = @Schema(implementation = BackupRun.class)))
    @APIResponse(responseCode = "404", description = "No reachable node has this restored database")
    @APIResponse(responseCode = "409", description = "Another node serves the instance")
    public Response replaceLiveDatabase(
            @PathParam("id") String id,
            @Context HttpServletRequest request,
            @Context SecurityContext caller)
            throws RefusedException {
        return accepted(source.backups().replaceLive(id, Caller.of(caller).getName()), request);
    }

    /** Deletes a restored database. */
    @DELETE
    @Path("restores/{id}")
    @Produces(MediaType.APPLICATION_JSON)
    @Needs(MANAGE)
    @Operation(summary = "Stop and delete a restored database")
    @APIResponse(responseCode = "200", description = "The deleted database")
    @APIResponse(responseCode = "404", description = "No reachable node has this restored database")
    public RestoredDatabaseView discardRestoredDatabase(@PathParam("id") String id)
            throws RefusedException {
        return source.backups().discard(id);
    }

    /** Starts a restore drill. */
    @POST
    @Path("drills")
    @Consumes(MediaType.APPLICATION_JSON)
    @Produces(MediaType.APPLICATION_JSON)
    @Needs(MANAGE)
    @Operation(
            summary = "Restore the newest backup beside the live databases, read it and delete it")
    @APIResponse(
            responseCode = "202",
            description = "The run has started",
            content = @Content(schema = @Schema(implementation = BackupRun.class)))
    @APIResponse(responseCode = "403", description = PLAIN_HTTP)
    @APIResponse(responseCode = "409", description = "A drill is running")
    @APIResponse(responseCode = "422", description = BAD_PASSPHRASE)
    public Response startRestoreDrill(
            BackupRequest body,
            @Context HttpServletRequest request,
            @Context SecurityContext caller)
            throws RefusedException, InvalidConfigurationException {
        requireSecure(request);
        return accepted(
                source.backups().drill(passphrase(body), Caller.of(caller).getName()), request);
    }

    /** Starts a content check. */
    @POST
    @Path("content-checks")
    @Consumes(MediaType.APPLICATION_JSON)
    @Produces(MediaType.APPLICATION_JSON)
    @Needs(MANAGE)
    @Operation(
            summary =
                    "Compare the tables and files of an instance's standby with those of the active node")
    @APIResponse(
            responseCode = "202",
            description = "The run has started; it fails unless all is equal",
            content = @Content(schema = @Schema(implementation = BackupRun.class)))
    @APIResponse(
            responseCode = "404",
            description = "No such instance has a standby with replicated data")
    @APIResponse(
            responseCode = "409",
            description = "A check is running, or no node serves the instance")
    public Response startContentCheck(
            ContentCheckRequest body,
            @Context HttpServletRequest request,
            @Context SecurityContext caller)
            throws RefusedException {
        if (body == null || body.instance() == null) {
            throw Malformed.lacks("instance");
        }
        Response started =
                accepted(
                        source.backups().compare(body.instance(), Caller.of(caller).getName()),
                        request);
        AuditNote.name(request, body.instance());
        AuditNote.comment(request, body.instance());
        return started;
    }

    /** Shows a run. */
    @GET
    @Path("runs/{id}")
    @Produces(MediaType.APPLICATION_JSON)
    @Needs(READ)
    @Operation(summary = "Show a recent run")
    @APIResponse(responseCode = "200", description = "The run")
    @APIResponse(responseCode = "404", description = "No reachable node knows this run")
    public BackupRun showBackupRun(@PathParam("id") String id, @Context HttpServletRequest request)
            throws RefusedException {
        return source.backups().run(id, locale(request));
    }

    /** Shows the schedule. */
    @GET
    @Path("schedule")
    @Produces(MediaType.APPLICATION_JSON)
    @Needs(READ)
    @Operation(summary = "Show the schedule of cluster backups")
    @APIResponse(responseCode = "200", description = "The schedule")
    public BackupSchedule showBackupSchedule() throws RefusedException {
        return source.backups().schedule();
    }

    /** Changes the schedule. */
    @PUT
    @Path("schedule")
    @Consumes(MediaType.APPLICATION_JSON)
    @Produces(MediaType.APPLICATION_JSON)
    @Needs(MANAGE)
    @Operation(
            summary = "Change the schedule of cluster backups",
            description = "A field that is left out keeps its value.")
    @APIResponse(responseCode = "200", description = "The new schedule")
    @APIResponse(responseCode = "403", description = PLAIN_HTTP)
    @APIResponse(responseCode = "422", description = "A field is invalid; nothing was changed")
    public BackupSchedule changeBackupSchedule(
            BackupScheduleChange body,
            @Context HttpServletRequest request,
            @Context SecurityContext caller)
            throws RefusedException, InvalidConfigurationException {
        requireSecure(request);
        if (body == null) {
            throw Malformed.lacks("schedule");
        }
        BackupSchedule before = source.backups().schedule();
        BackupSchedule after = source.backups().changeSchedule(body, Caller.of(caller).getName());
        RecordedChange.note(
                request,
                before,
                after,
                body.passphrase() != null
                        ? "passphrase"
                        : body.rcloneConfig() != null ? "rcloneConfig" : "");
        return after;
    }

    private Response accepted(BackupRun run, HttpServletRequest request) throws RefusedException {
        AuditNote.comment(request, Objects.toString(run.archive(), ""));
        AuditNote.completion(
                request,
                source.backups()
                        .completion(run.id())
                        .thenApply(
                                end ->
                                        new AuditNote.Completion(
                                                end.state().name(),
                                                Objects.requireNonNullElse(
                                                        end.error(),
                                                        Objects.toString(end.archive(), "")))));
        return Response.accepted(run).build();
    }

    private static String passphrase(BackupRequest body) {
        return body == null ? null : body.passphrase();
    }

    private static Locale locale(HttpServletRequest request) {
        return Locale.forLanguageTag(
                Texts.choose(null, request.getHeader(HttpHeaders.ACCEPT_LANGUAGE)));
    }

    /** An archive with its passphrase holds every secret of the cluster. */
    private static void requireSecure(HttpServletRequest request) throws RefusedException {
        if (!request.isSecure() && !Asked.by(request).isFromHere()) {
            throw new RefusedException(
                    ErrorCode.HTTPS_NEEDED,
                    Phrase.of("backup.needs-https"),
                    Phrase.of("backup.use-https"));
        }
    }
}
