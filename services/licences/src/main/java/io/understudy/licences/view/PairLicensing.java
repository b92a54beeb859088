package io.understudy.licences.view;

import java.util.List;

/** Hosts, their licences, and the rules by which one may back another. */
public record PairLicensing(
        List<LicensedHost> hosts, List<PairActivation> activations, List<ClassRule> classes) {}
