package io.understudy.ejb.aaa.user;

import io.understudy.ejb.aaa.rule.AttributeRule;
import io.understudy.ejb.aaa.rule.RuleEntity;
import jakarta.persistence.AttributeOverride;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Table;

/** A check attribute of a user, such as the password or the expiry date. */
@Entity
@Table(name = "radcheck")
@AttributeOverride(name = "owner", column = @Column(name = "username"))
public class UserCheck extends RuleEntity {

    /** For JPA. */
    protected UserCheck() {}

    public UserCheck(String username, AttributeRule rule) {
        super(username, rule);
    }
}
