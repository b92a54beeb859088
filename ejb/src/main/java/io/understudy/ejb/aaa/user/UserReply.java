package io.understudy.ejb.aaa.user;

import io.understudy.ejb.aaa.rule.AttributeRule;
import io.understudy.ejb.aaa.rule.RuleEntity;
import jakarta.persistence.AttributeOverride;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Table;

/** A reply attribute of a user, such as the VLAN. */
@Entity
@Table(name = "radreply")
@AttributeOverride(name = "owner", column = @Column(name = "username"))
public class UserReply extends RuleEntity {

    /** For JPA. */
    protected UserReply() {}

    public UserReply(String username, AttributeRule rule) {
        super(username, rule);
    }
}
