package io.understudy.presence.server;

import io.understudy.part.control.ControlRequest;
import io.understudy.part.control.ControlRoutes;
import io.understudy.part.control.ServiceException;
import io.understudy.presence.home.ServedHomes;
import io.understudy.presence.settings.PresenceSettings;
import io.understudy.presence.view.ServerReport;
import java.util.Optional;

/** The node's one question: it says what it does with a home, and hears whether that is done. */
final class NodeRoutes implements ControlRoutes {

    private final ServedHomes served;
    private final ServerKeeper keeper;
    private final PresenceSettings settings;

    /**
     * The answer to a node.
     *
     * @param done whether the home's users are taken, or have all been sent ahead
     * @param trouble why the server is broken; else empty
     */
    record HomeAnswer(boolean done, String trouble) {}

    NodeRoutes(ServedHomes served, ServerKeeper keeper, PresenceSettings settings) {
        this.served = served;
        this.keeper = keeper;
        this.settings = settings;
    }

    @Override
    public Optional<Route> route(String method, String word) {
        return method.equals("PUT") && word.equals("homes")
                ? Optional.of(this::claim)
                : Optional.empty();
    }

    private HomeAnswer claim(ControlRequest inquiry) throws ServiceException {
        ServedHomes.HomeClaim said = inquiry.as(ServedHomes.HomeClaim.class);
        String home = inquiry.name();
        // A group outside this domain would take its homes from the users.
        if (said.group().homes().stream()
                .noneMatch(one -> one.name().equals(settings.instance()))) {
            return new HomeAnswer(
                    said.stage() != ServedHomes.Stage.SERVES,
                    "it belongs to the instance "
                            + settings.instance()
                            + ", which must be in this group and have a service of kind users");
        }
        if (served.hear(
                home,
                new ServedHomes.HomeClaim(
                        said.sequence(),
                        said.stage(),
                        said.millis(),
                        said.group().with(settings.homeAddresses())))) {
            keeper.hurry();
        }
        ServerStanding standing = keeper.standing();
        boolean ready = standing.report().state() == ServerReport.State.READY;
        boolean here = standing.report().serves().contains(home);
        boolean done =
                switch (said.stage()) {
                    case SERVES -> ready && here;
                    case LEAVES -> !ready || standing.emptied().contains(home);
                    case LEFT -> !ready || !here;
                };
        return new HomeAnswer(done, standing.report().trouble());
    }
}
