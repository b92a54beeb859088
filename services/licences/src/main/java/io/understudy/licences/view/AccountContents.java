package io.understudy.licences.view;

import java.util.List;
import java.util.Map;

/**
 * An account with all that belongs to it.
 *
 * @param people their roles by name
 * @param issues whether entitlements are entered here, as there is no centre above
 */
public record AccountContents(
        LicenceAccount account,
        Map<String, String> people,
        List<Entitlement> entitlements,
        List<RegistrationToken> tokens,
        boolean issues) {}
