package io.understudy.aaa.directory;

import java.util.List;
import java.util.Optional;

/**
 * The directory's word on a user.
 *
 * @param obstacle set if the user may not log in
 * @param groups of the tables, in the order in which they count; one at least without an obstacle
 * @param aliases the account's other names, if it was found by a name with a domain, such as its
 *     user principal name
 */
public record DirectoryAnswer(
        Optional<AccountObstacle> obstacle, List<String> groups, List<String> aliases) {

    static DirectoryAnswer against(AccountObstacle obstacle) {
        return new DirectoryAnswer(Optional.of(obstacle), List.of(), List.of());
    }
}
