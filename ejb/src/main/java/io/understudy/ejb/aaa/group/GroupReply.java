package io.understudy.ejb.aaa.group;

import io.understudy.ejb.aaa.rule.AttributeRule;
import io.understudy.ejb.aaa.rule.RuleEntity;
import jakarta.persistence.AttributeOverride;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Table;

/** A reply attribute of a group, such as the VLAN. */
@Entity
@Table(name = "radgroupreply")
@AttributeOverride(name = "owner", column = @Column(name = "groupname"))
public class GroupReply extends RuleEntity {

    /** For JPA. */
    protected GroupReply() {}

    public GroupReply(String groupname, AttributeRule rule) {
        super(groupname, rule);
    }
}
