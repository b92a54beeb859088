package io.understudy.licences.product;

/**
 * One request of a product.
 *
 * @param secret that the product made itself, with its identity
 * @param called the host in the address that it was given
 */
public record ProductCall(String identity, String secret, String called) {}
