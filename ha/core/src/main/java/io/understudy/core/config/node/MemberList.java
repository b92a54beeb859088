package io.understudy.core.config.node;

import static io.understudy.core.view.Redundancy.VOTERS;

import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.node.NodeConfiguration.Member;
import io.understudy.core.config.parse.ConfigSyntax;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.node.NodeName;
import io.understudy.text.Phrase;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads {@code cluster.members} and {@code cluster.voters} of a node file. */
final class MemberList {

    static final String EXAMPLE = "alpha@10.77.0.1,beta@10.77.0.2,witness@10.77.0.3";

    private static final String MEMBERS_KEY = "cluster.members";
    private static final String VOTERS_KEY = "cluster.voters";

    private final List<Problem> problems;

    MemberList(List<Problem> problems) {
        this.problems = problems;
    }

    /** Returns {@code cluster.members} as it is written. */
    static String written(NodeConfiguration node) {
        return node.members().stream()
                .map(m -> m.name() + "@" + m.address())
                .collect(Collectors.joining(","));
    }

    /** Returns {@code cluster.voters} as it is written; empty where all vote. */
    static String writtenVoters(NodeConfiguration node) {
        return node.members().size() > VOTERS ? joined(node.voters()) : "";
    }

    /** Returns the members in the order of the file; none after a problem. */
    List<Member> members(String value) {
        if (value.isEmpty()) {
            return List.of();
        }
        int before = problems.size();
        List<Member> members = new ArrayList<>();
        Set<NodeName> names = new HashSet<>();
        Set<IpAddress> addresses = new HashSet<>();
        for (String part : value.split(",", -1)) {
            String member = part.trim();
            int at = member.indexOf('@');
            String name = at < 0 ? "" : member.substring(0, at).trim();
            Optional<IpAddress> address =
                    IpAddress.parse(member.substring(at + 1).trim()).filter(IpAddress::isHost);
            if (at > 0 && address.isPresent() && !NodeName.isValid(name)) {
                report(
                        MEMBERS_KEY,
                        Phrase.of("has-no-node-name", name),
                        ConfigSyntax.nodeNameMend(name));
            } else if (!NodeName.isValid(name) || address.isEmpty()) {
                report(
                        MEMBERS_KEY,
                        Phrase.of("no-name-at-address", member),
                        Phrase.of("write-name-at-address"));
            } else if (!names.add(NodeName.of(name))) {
                report(MEMBERS_KEY, Phrase.of("names-twice", name), Phrase.of("own-member-name"));
            } else if (!addresses.add(address.get())) {
                report(
                        MEMBERS_KEY,
                        Phrase.of("address-twice", address.get()),
                        Phrase.of("own-member-address"));
            } else {
                members.add(new Member(NodeName.of(name), address.get().toString()));
            }
        }
        if (problems.size() > before) {
            return List.of();
        }
        if (members.size() < 2) {
            report(
                    MEMBERS_KEY,
                    Phrase.of("names-members", members.size()),
                    Phrase.of("name-both-nodes"));
        }
        return members;
    }

    /**
     * Returns the voters in member order, regardless of how they are written. With up to three
     * members all vote. Empty if the value is invalid.
     */
    List<NodeName> voters(String value, List<Member> members) {
        if (members.size() < 2) {
            return List.of();
        }
        if (value.isEmpty()) {
            if (members.size() <= VOTERS) {
                return names(members);
            }
            report(
                    VOTERS_KEY,
                    Phrase.of("missing-with-members", members.size()),
                    Phrase.of("add-voters", VOTERS_KEY + "=" + joined(proposal(members)), VOTERS));
            return List.of();
        }
        int before = problems.size();
        Set<NodeName> named = new HashSet<>();
        for (String part : value.split(",", -1)) {
            String name = part.trim();
            if (!NodeName.isValid(name) || !names(members).contains(NodeName.of(name))) {
                report(
                        VOTERS_KEY,
                        Phrase.of("has-no-member", name),
                        Phrase.of("name-members-of", joined(names(members))));
            } else if (!named.add(NodeName.of(name))) {
                report(
                        VOTERS_KEY,
                        Phrase.of("names-twice", name),
                        Phrase.of("name-different-members"));
            }
        }
        int needed = Math.min(VOTERS, members.size());
        if (problems.size() == before && named.size() != needed) {
            report(
                    VOTERS_KEY,
                    Phrase.of("names-members", named.size()),
                    Phrase.of("name-voters", needed));
        }
        return problems.size() == before
                ? names(members).stream().filter(named::contains).toList()
                : List.of();
    }

    /** The first two and the last, which by custom is the witness. */
    private static List<NodeName> proposal(List<Member> members) {
        List<NodeName> names = names(members);
        return List.of(names.get(0), names.get(1), names.get(names.size() - 1));
    }

    private static List<NodeName> names(List<Member> members) {
        return members.stream().map(Member::name).toList();
    }

    private static String joined(List<NodeName> names) {
        return names.stream().map(NodeName::value).collect(Collectors.joining(","));
    }

    private void report(String key, Phrase problem, Phrase mend) {
        problems.add(new Problem(key, problem, mend));
    }
}
