package io.understudy.ejb.aaa.attribute;

import io.understudy.aaa.policy.AttributeCatalog;
import io.understudy.aaa.policy.RuleSupport;
import io.understudy.aaa.view.AttributeDefinition;
import io.understudy.ejb.aaa.RadiusConfiguration;
import io.understudy.ejb.aaa.Updated;
import io.understudy.ejb.aaa.attribute.AttributeLists.StoredAttribute;
import io.understudy.ejb.aaa.devicegroup.DeviceGroupRepository;
import io.understudy.ejb.aaa.group.UserGroup;
import io.understudy.ejb.aaa.rule.AttributeRule;
import io.understudy.ejb.aaa.rule.RadiusFields;
import io.understudy.ejb.aaa.rule.RuleEntity;
import io.understudy.ejb.aaa.rule.RuleRepository;
import io.understudy.ejb.aaa.user.RadiusUserRepository;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.Manages;
import io.understudy.ejb.management.ReadOnly;
import io.understudy.ejb.management.Versions;
import io.understudy.part.control.ServiceException;
import io.understudy.part.control.ServiceException.Kind;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.validation.constraints.NotNull;
import java.util.List;

/** Reads and replaces all check and reply attributes of a user or group. */
@Stateless
@Manages(BuiltInService.AAA)
public class AttributeService {

    private static final int COMPLETIONS = 30;

    @Inject private RuleRepository rules;
    @Inject private RadiusUserRepository users;
    @Inject private DeviceGroupRepository deviceGroups;
    @Inject private RadiusConfiguration configuration;

    /** Returns the attributes, with secrets masked. An unused group name has none. */
    @ReadOnly
    public AttributeLists get(AttributeOwner owner, String name) throws ServiceException {
        return view(owner, storedName(owner, name), support());
    }

    /** Replaces both lists, unless a changed row is invalid or the request's version is stale. */
    public Updated<AttributeLists> update(
            AttributeOwner owner,
            String name,
            @NotNull(message = "part-body-wrong") AttributesRequest request)
            throws ServiceException {
        String stored = storedName(owner, name);
        RuleSupport support = support();
        AttributeLists before = view(owner, stored, support);
        Versions.check(request.version(), before.version(), stored);
        boolean isNewGroup =
                owner == AttributeOwner.GROUP
                        && before.checks().isEmpty()
                        && before.replies().isEmpty();
        List<AttributeRule> checks = List.of();
        for (boolean reply : List.of(false, true)) {
            List<? extends RuleEntity> rows = rows(owner, reply, stored);
            List<AttributeRule> wanted =
                    new AttributeEditor(owner, reply, support)
                            .apply(
                                    rows,
                                    reply ? request.replies() : request.checks(),
                                    configuration.cipher());
            if (!reply) {
                checks = wanted;
            } else if (isNewGroup) {
                wanted = UserGroup.firstReplies(checks, wanted);
            }
            rules.replaceInOrder(rows, wanted, rule -> owner.newRow(reply, stored, rule));
        }
        if (owner == AttributeOwner.USER && users.findAll(List.of(stored)).isEmpty()) {
            throw new ServiceException(Kind.MALFORMED_REQUEST, "aaa-attributes-last", stored);
        }
        return new Updated<>(before, view(owner, stored, support));
    }

    /** Returns the first attributes whose name contains a text. */
    @ReadOnly
    public List<AttributeDefinition> complete(String text, boolean reply) throws ServiceException {
        configuration.refreshDictionary();
        return AttributeCatalog.search(text, reply, deviceGroups.huntgroupNames(), COMPLETIONS);
    }

    private RuleSupport support() throws ServiceException {
        configuration.refreshDictionary();
        return new RuleSupport(deviceGroups.huntgroupNames());
    }

    private String storedName(AttributeOwner owner, String name) throws ServiceException {
        if (owner == AttributeOwner.GROUP) {
            return RadiusFields.validName(name);
        }
        return users.find(name)
                .orElseThrow(() -> new ServiceException(Kind.NOT_FOUND, "aaa-user-unknown", name))
                .user()
                .name();
    }

    private List<? extends RuleEntity> rows(AttributeOwner owner, boolean reply, String name) {
        return rules.findByOwners(owner.table(reply), List.of(name)).get(name);
    }

    /** The version reveals no secret: a row that is changed here gets a new ID. */
    private AttributeLists view(AttributeOwner owner, String name, RuleSupport support) {
        List<StoredAttribute> checks = view(new AttributeEditor(owner, false, support), name);
        List<StoredAttribute> replies = view(new AttributeEditor(owner, true, support), name);
        return new AttributeLists(name, checks, replies, Versions.of(checks, replies));
    }

    private List<StoredAttribute> view(AttributeEditor editor, String name) {
        return rows(editor.owner(), editor.reply(), name).stream().map(editor::view).toList();
    }
}
