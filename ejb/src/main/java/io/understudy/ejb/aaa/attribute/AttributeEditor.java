package io.understudy.ejb.aaa.attribute;

import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.policy.AttributeCatalog;
import io.understudy.aaa.policy.AttributeMask;
import io.understudy.aaa.policy.KnownPassword;
import io.understudy.aaa.policy.RuleSupport;
import io.understudy.ejb.aaa.attribute.AttributeLists.StoredAttribute;
import io.understudy.ejb.aaa.attribute.AttributesRequest.EditedAttribute;
import io.understudy.ejb.aaa.rule.AttributeRule;
import io.understudy.ejb.aaa.rule.RuleEntity;
import io.understudy.part.control.ServiceException;
import io.understudy.part.store.SealedSecrets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Shows and validates one list of attributes, with the compiler that the daemon uses. */
record AttributeEditor(AttributeOwner owner, boolean reply, RuleSupport support) {

    private static final int MAX_ROWS = 500;
    private static final int MAX_NAME_LENGTH = 64;

    /** Longer than any RADIUS attribute, even in hexadecimal. */
    private static final int MAX_VALUE_LENGTH = 1024;

    StoredAttribute view(RuleEntity row) {
        AttributeRule rule = row.rule();
        String shown = AttributeMask.value(rule.attribute(), rule.value());
        return new StoredAttribute(
                row.id(),
                rule.attribute(),
                rule.op(),
                shown,
                !shown.equals(rule.value()),
                SealedSecrets.isSealed(rule.value()) ? null : problem(rule).orElse(null));
    }

    /**
     * Returns the rules to store. An unchanged row is not validated, so that a broken one does not
     * prevent other changes.
     */
    List<AttributeRule> apply(
            List<? extends RuleEntity> stored,
            List<EditedAttribute> edited,
            Optional<SealedSecrets> cipher)
            throws ServiceException {
        if (edited == null || edited.stream().anyMatch(Objects::isNull)) {
            throw refusal("aaa-attributes-missing");
        }
        if (edited.size() > Math.max(MAX_ROWS, stored.size())) {
            throw refusal("aaa-attributes-too-many", MAX_ROWS);
        }
        List<AttributeRule> rules = new ArrayList<>();
        for (EditedAttribute row : edited) {
            Optional<AttributeRule> former =
                    stored.stream()
                            .filter(one -> one.id().equals(row.id()))
                            .map(RuleEntity::rule)
                            .findFirst();
            rules.add(rule(row, former, cipher));
        }
        return rules;
    }

    private AttributeRule rule(
            EditedAttribute row, Optional<AttributeRule> former, Optional<SealedSecrets> cipher)
            throws ServiceException {
        String attribute = Objects.toString(row.attribute(), "").strip();
        String op = Objects.toString(row.op(), "").strip();
        // Under another name, a kept value could be shown.
        Optional<AttributeRule> same =
                former.filter(one -> one.attribute().strip().equalsIgnoreCase(attribute));
        boolean kept =
                same.isPresent()
                        && (row.value() == null
                                || row.value()
                                        .equals(
                                                AttributeMask.value(
                                                        attribute, same.get().value())));
        if (kept && same.get().op().equals(op)) {
            return same.get();
        }
        String value = kept ? same.get().value() : Objects.toString(row.value(), "");
        AttributeRule rule = new AttributeRule(attribute, op, value);
        // Any text is a valid clear-text password, so this checks just the operator.
        validate(
                kept && SealedSecrets.isSealed(value)
                        ? new AttributeRule("Cleartext-Password", op, "kept")
                        : rule);
        // The daemon decrypts only the passwords of users.
        return !kept && owner == AttributeOwner.USER && KnownPassword.isPassword(attribute)
                ? new AttributeRule(attribute, op, cipher.map(key -> key.seal(value)).orElse(value))
                : rule;
    }

    private void validate(AttributeRule rule) throws ServiceException {
        String attribute = rule.attribute();
        if (attribute.length() > MAX_NAME_LENGTH || !isKnown(attribute)) {
            throw refusal(
                    "aaa-attribute-unknown",
                    attribute.substring(0, Math.min(attribute.length(), MAX_NAME_LENGTH)));
        }
        List<String> operators =
                reply ? AttributeCatalog.REPLY_OPERATORS : AttributeCatalog.CHECK_OPERATORS;
        if (!operators.contains(rule.op())) {
            throw refusal("aaa-attribute-operator", attribute, String.join(" ", operators));
        }
        // A mask that is sent back without its row must not become a password.
        if ((rule.value().isEmpty() && !rule.op().endsWith("*"))
                || rule.value().equals(AttributeMask.value("Cleartext-Password", ""))) {
            throw refusal("aaa-attribute-no-value", attribute);
        }
        if (rule.value().length() > MAX_VALUE_LENGTH
                || rule.value().chars().anyMatch(Character::isISOControl)) {
            throw refusal("aaa-attribute-value", attribute, MAX_VALUE_LENGTH);
        }
        Optional<String> problem = problem(rule);
        if (problem.isPresent()) {
            throw refusal("aaa-attribute-invalid", attribute, problem.get());
        }
    }

    /** A name of the other list counts too: the compiler says where it belongs. */
    private static boolean isKnown(String attribute) {
        return AttributeCatalog.isOwn(attribute)
                || Dictionary.named(attribute.split(":", 2)[0]).isPresent();
    }

    private Optional<String> problem(AttributeRule rule) {
        return support.anyProblem(
                owner == AttributeOwner.GROUP, reply, rule.attribute(), rule.op(), rule.value());
    }

    private static ServiceException refusal(String key, Object... values) {
        return new ServiceException(ServiceException.Kind.MALFORMED_REQUEST, key, values);
    }
}
