package io.understudy.core.pairing;

import java.util.List;

/**
 * A node's word on its host where an instance is to be served there.
 *
 * @param postgresql the version of the programs for databases; null: they cannot be had
 * @param account under which databases run, with its number; null: there is none
 * @param databaseBytes how much the databases take that are there
 * @param taken ports of those asked for at which something listens
 * @param direct its address on the direct link; null: none
 */
public record ServingTraits(
        String postgresql, String account, long databaseBytes, List<Integer> taken, String direct) {

    public ServingTraits {
        taken = List.copyOf(taken);
    }
}
