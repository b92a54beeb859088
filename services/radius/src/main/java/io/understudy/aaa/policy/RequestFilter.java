package io.understudy.aaa.policy;

import io.understudy.aaa.packet.AddressRange;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A compiled line of a device group: a range of source addresses, or conditions that must all hold.
 *
 * @param text the line as it may be shown
 * @param test ignores the conditions that cannot be applied
 * @param problem why a condition cannot be applied
 * @param nasAddress the address, if the line is just {@code NAS-IP-Address == ADDRESS}
 * @param source the range, if the line is one
 */
record RequestFilter(
        String text,
        Predicate<RuleRequest> test,
        Optional<String> problem,
        Optional<AddressRange> nasAddress,
        Optional<AddressRange> source) {

    static RequestFilter of(String line) {
        Optional<AddressRange> range = AddressRange.read(line);
        if (range.isPresent()) {
            return new RequestFilter(
                    line.strip(),
                    request -> isFrom(range.get(), request),
                    Optional.empty(),
                    Optional.empty(),
                    range);
        }
        List<ConditionLine.Term> terms = List.of();
        List<String> problems = new ArrayList<>();
        try {
            terms = ConditionLine.parse(line);
        } catch (IllegalArgumentException e) {
            problems.add(e.getMessage());
        }
        List<Condition> conditions = new ArrayList<>();
        for (ConditionLine.Term term : terms) {
            try {
                conditions.add(condition(term));
            } catch (IllegalArgumentException | DateTimeException e) {
                problems.add(e.getMessage());
            }
        }
        return new RequestFilter(
                conditions.isEmpty()
                        ? ConditionLine.ANY
                        : conditions.stream()
                                .map(Condition::text)
                                .collect(Collectors.joining(", ")),
                request -> conditions.stream().allMatch(one -> one.test().test(request)),
                problems.stream().findFirst(),
                nasAddress(terms).filter(address -> problems.isEmpty()),
                Optional.empty());
    }

    private static Condition condition(ConditionLine.Term term) {
        if (term.attribute().equalsIgnoreCase(RuleSupport.BLOCKED)) {
            throw new IllegalArgumentException(
                    "the import could not represent " + term.value() + "; replace this condition");
        }
        // Lines are shown to every role, so they must not hold a secret.
        if (term.attribute().equalsIgnoreCase(RuleSupport.DEVICE_GROUP)
                || KnownPassword.isPassword(term.attribute())
                || term.op().matches("[:+]=")) {
            throw new IllegalArgumentException(
                    "'"
                            + term.attribute()
                            + " "
                            + term.op()
                            + "' cannot be used in a device group");
        }
        return Condition.of(term.attribute(), term.op(), term.value());
    }

    private static Optional<AddressRange> nasAddress(List<ConditionLine.Term> terms) {
        return terms.stream()
                .filter(term -> terms.size() == 1 && term.op().equals("=="))
                .filter(term -> term.attribute().equalsIgnoreCase("NAS-IP-Address"))
                .flatMap(term -> AddressRange.read(term.value()).stream())
                .filter(range -> range.first().length == 4 && range.prefix() == 32)
                .findFirst();
    }

    private static boolean isFrom(AddressRange range, RuleRequest request) {
        return request.source(range.first().length).stream()
                .anyMatch(
                        bytes ->
                                Arrays.equals(
                                        range.first(), AddressRange.cut(bytes, range.prefix())));
    }
}
