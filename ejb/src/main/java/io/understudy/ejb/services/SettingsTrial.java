package io.understudy.ejb.services;

import io.understudy.core.service.ServiceCondition;
import io.understudy.core.service.ServiceFacts;
import io.understudy.ejb.services.NodeStatus.ProcessStatus;
import io.understudy.ejb.services.ServiceView.ServiceState;
import java.util.Optional;

/**
 * Decides whether a node runs a service with changed settings, or with the last ones that worked
 * here. Only the standby of an active node tries untested settings. Any other node does so only
 * after the previous ones have failed, and returns to those if the new ones fail too.
 */
final class SettingsTrial {

    private final StoredService working;
    private final StoredService changed;
    private boolean provenByPeer;
    private boolean workingFailedLast;
    private boolean changedFailedLast;

    SettingsTrial(StoredService working, StoredService changed) {
        this.working = working;
        this.changed = changed;
    }

    boolean isOf(StoredService lastWorking, StoredService stored) {
        return working.equals(lastWorking) && changed.equals(stored);
    }

    /** Notes how the service does on this node with the settings of a revision. */
    void observe(String revision, ServiceFacts facts) {
        if (ServiceSupervisor.state(facts) != ServiceState.FAILED || facts.byHand()) {
            return;
        }
        if (revision.equals(changed.revision())) {
            changedFailedLast = true;
            workingFailedLast = false;
        } else if (revision.equals(working.revision())
                // A process that is only being restarted says nothing against its settings.
                && facts.condition() == ServiceCondition.FAILED) {
            workingFailedLast = true;
            changedFailedLast = false;
        }
    }

    /**
     * Returns the settings to run with now.
     *
     * @param peer the service on the other node; empty if that does not answer
     */
    StoredService choose(boolean peerIsActive, Optional<ProcessStatus> peer) {
        Optional<ProcessStatus> running = peer.filter(p -> p.state() == ServiceState.RUNNING);
        provenByPeer |= running.filter(p -> p.revision().equals(changed.revision())).isPresent();
        boolean clientsMayComeHere = peer.isPresent() && running.isEmpty();
        boolean triesAsStandby = peerIsActive && !(changedFailedLast && clientsMayComeHere);
        // A renewed certificate cannot wait for a peer that stays away until the old one expires.
        boolean renewsAlone =
                working.settings().equals(changed.settings())
                        && !changedFailedLast
                        && peer.filter(p -> !p.stoppedByHand()).isEmpty();
        return provenByPeer || triesAsStandby || renewsAlone || workingFailedLast
                ? changed
                : working;
    }
}
