package io.understudy.ejb.presence;

import io.understudy.ejb.management.Versions;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.Objects;

/** A chat user. */
@Entity
@Table(name = "understudy_presence_user")
public class PresenceUserEntity {

    @Id
    @Size(min = 1, message = "MISSING")
    private String name;

    /** The salted password hash; empty for a user of the site's directory. */
    @NotNull(message = "MISSING")
    private String scram = "";

    @NotNull(message = "MISSING")
    private String home = "";

    private boolean pinned;
    private boolean disabled;
    private boolean suspended;

    @Column(name = "contact_groups")
    private String groups;

    protected PresenceUserEntity() {}

    PresenceUserEntity(String name) {
        this.name = name;
    }

    String name() {
        return name;
    }

    String home() {
        return home;
    }

    /** Returns the values that administrators edit. */
    PresenceUserRows.PresenceRow values() {
        return new PresenceUserRows.PresenceRow(
                scram, pinned ? home : "", Objects.toString(groups, ""), disabled);
    }

    /** A user who is no longer pinned stays at the same home until it is rebalanced. */
    void update(PresenceUserRows.PresenceRow values) {
        scram = values.scram();
        groups = values.groups();
        disabled = values.disabled();
        suspended &= scram.isEmpty();
        pinned = !values.home().isEmpty();
        if (pinned) {
            home = values.home();
        }
    }

    String version() {
        return Versions.of(scram, values().home(), values().groups(), disabled);
    }

    PresenceUser toView(long waiting) {
        return new PresenceUser(
                name,
                home,
                pinned,
                scram.isEmpty(),
                waiting,
                version(),
                PresenceUserRows.split(values().groups()),
                disabled,
                suspended);
    }
}
