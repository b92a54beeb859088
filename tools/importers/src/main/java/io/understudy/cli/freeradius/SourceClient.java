package io.understudy.cli.freeradius;

/**
 * A RADIUS client of the source. Fields that are not set are empty.
 *
 * @param address an IP address, a range or a host name
 * @param server the virtual server that handles its requests
 */
record SourceClient(
        String source,
        String address,
        String name,
        String type,
        String secret,
        String messageAuthenticator,
        String description,
        String server) {}
