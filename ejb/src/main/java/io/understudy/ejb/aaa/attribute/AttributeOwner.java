package io.understudy.ejb.aaa.attribute;

import io.understudy.ejb.aaa.group.GroupCheck;
import io.understudy.ejb.aaa.group.GroupReply;
import io.understudy.ejb.aaa.rule.AttributeRule;
import io.understudy.ejb.aaa.rule.RuleEntity;
import io.understudy.ejb.aaa.user.UserCheck;
import io.understudy.ejb.aaa.user.UserReply;

/** Whose attributes they are, and so which tables hold them. */
public enum AttributeOwner {
    USER,
    GROUP;

    Class<? extends RuleEntity> table(boolean reply) {
        if (this == USER) {
            return reply ? UserReply.class : UserCheck.class;
        }
        return reply ? GroupReply.class : GroupCheck.class;
    }

    RuleEntity newRow(boolean reply, String name, AttributeRule rule) {
        if (this == USER) {
            return reply ? new UserReply(name, rule) : new UserCheck(name, rule);
        }
        return reply ? new GroupReply(name, rule) : new GroupCheck(name, rule);
    }
}
