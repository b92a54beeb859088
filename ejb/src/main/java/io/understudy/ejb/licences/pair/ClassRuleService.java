package io.understudy.ejb.licences.pair;

import io.understudy.ejb.licences.LicenceChange;
import io.understudy.ejb.licences.LicenceErrors;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.Manages;
import io.understudy.ejb.management.Versions;
import io.understudy.part.control.ServiceException;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.validation.constraints.NotNull;

/** Edits the rules that say which class of standby may back which main servers. */
@Stateless
@Manages(BuiltInService.LICENCES)
public class ClassRuleService {

    @Inject private ClassRuleRepository classRules;
    @Inject private PairLicenceService licences;

    /** Creates or replaces the rule of a class. */
    public LicenceChange<PairLicensing> save(
            @NotNull(message = LicenceErrors.NO_BODY) ClassRuleView request)
            throws ServiceException {
        ClassRule values = request.parse();
        ClassRuleEntity rule =
                classRules.find(values.name()).orElseGet(() -> new ClassRuleEntity(values.name()));
        Versions.check(
                request.version(),
                classRules.find(values.name()).isPresent(),
                rule.version(),
                values.name());
        PairLicensing before = licences.overview();
        rule.update(values);
        classRules.save(rule);
        return new LicenceChange<>(before, licences.overview());
    }

    /** Deletes the rule of a class, if there is one. Activations stay. */
    public LicenceChange<PairLicensing> remove(String name) throws ServiceException {
        PairLicensing before = licences.overview();
        classRules.find(name).ifPresent(classRules::remove);
        return new LicenceChange<>(before, licences.overview());
    }
}
