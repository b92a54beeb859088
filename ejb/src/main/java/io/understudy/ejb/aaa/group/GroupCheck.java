package io.understudy.ejb.aaa.group;

import io.understudy.ejb.aaa.rule.AttributeRule;
import io.understudy.ejb.aaa.rule.RuleEntity;
import jakarta.persistence.AttributeOverride;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Table;

/** A check attribute of a group, such as the allowed login times. */
@Entity
@Table(name = "radgroupcheck")
@AttributeOverride(name = "owner", column = @Column(name = "groupname"))
public class GroupCheck extends RuleEntity {

    /** For JPA. */
    protected GroupCheck() {}

    public GroupCheck(String groupname, AttributeRule rule) {
        super(groupname, rule);
    }
}
