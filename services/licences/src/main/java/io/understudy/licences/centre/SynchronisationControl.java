package io.understudy.licences.centre;

import io.understudy.licences.file.SignedFile;
import io.understudy.licences.file.SignedKind;
import io.understudy.licences.view.BroughtFile;
import io.understudy.licences.view.CentreState;
import io.understudy.part.control.ControlRequest;
import io.understudy.part.control.ControlRoutes;
import io.understudy.part.control.ServiceException;
import io.understudy.part.store.Connections;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/** The daemon's control port. It synchronises on request, over HTTPS or through signed files. */
public final class SynchronisationControl implements ControlRoutes {

    private final Connections connections;
    private final CentreCall call;
    private final CentreLink centre;
    private final SiteBook sites;

    public SynchronisationControl(
            Connections connections, CentreCall call, CentreLink centre, SiteBook sites) {
        this.connections = connections;
        this.call = call;
        this.centre = centre;
        this.sites = sites;
    }

    @Override
    public Optional<Route> route(String method, String word) {
        return switch (method + " " + word) {
            case "POST synchronisation" -> Optional.of(request -> synchronise());
            case "POST request" -> Optional.of(request -> connections.change(centre::request));
            case "POST files" -> Optional.of(request -> connections.change(c -> apply(c, request)));
            default -> Optional.empty();
        };
    }

    private CentreState synchronise() throws SQLException, ServiceException {
        call.now();
        return connections
                .read(CentreLink::state)
                .orElseThrow(
                        () ->
                                new ServiceException(
                                        ServiceException.Kind.NOT_FOUND, "licences-centre-none"));
    }

    private BroughtFile apply(Connection connection, ControlRequest request)
            throws SQLException, ServiceException {
        SignedFile file =
                SignedFile.read(
                        request.body(),
                        SignedKind.INVITATION,
                        SignedKind.ENTITLEMENTS,
                        SignedKind.REQUEST,
                        SignedKind.ANSWER);
        BroughtFile result =
                switch (file.kind()) {
                    case INVITATION -> centre.join(connection, file);
                    case REQUEST -> sites.answer(connection, file, "");
                    default -> centre.take(connection, file, Optional.empty());
                };
        if (!request.flag("dryRun")) {
            return result;
        }
        connection.rollback();
        return new BroughtFile(
                result.kind(),
                result.from(),
                result.fingerprint(),
                result.accounts(),
                result.entitlements(),
                null,
                result.unusedCodes());
    }
}
