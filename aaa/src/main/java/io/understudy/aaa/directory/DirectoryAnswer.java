package io.understudy.aaa.directory;

import java.util.List;
import java.util.Optional;

/**
 * The directory's word on a user.
 *
 * @param obstacle set if the user may not log in
 * @param groups of the tables, in the order in which they count; one at least without an obstacle
 */
public record DirectoryAnswer(Optional<AccountObstacle> obstacle, List<String> groups) {

    static DirectoryAnswer against(AccountObstacle obstacle) {
        return new DirectoryAnswer(Optional.of(obstacle), List.of());
    }
}
