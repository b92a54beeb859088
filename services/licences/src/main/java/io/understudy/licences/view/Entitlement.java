package io.understudy.licences.view;

import java.util.List;

/**
 * So many licences of a product, for a term.
 *
 * @param name tells it from all others, like the number of an order
 * @param begins the first day; empty: always
 * @param ends the last day; empty: no end
 * @param central whether the centre has issued it
 */
public record Entitlement(
        String name,
        String product,
        int count,
        String begins,
        String ends,
        List<String> features,
        boolean central) {}
