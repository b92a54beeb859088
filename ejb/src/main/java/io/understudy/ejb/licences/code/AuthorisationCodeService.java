package io.understudy.ejb.licences.code;

import io.understudy.ejb.licences.LicenceChange;
import io.understudy.ejb.licences.LicenceErrors;
import io.understudy.ejb.licences.LicenceRules;
import io.understudy.ejb.licences.server.LicenceSettingRepository;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.Manages;
import io.understudy.ejb.management.ReadOnly;
import io.understudy.licences.store.LicenceFields;
import io.understudy.part.control.ServiceException;
import io.understudy.part.sheet.FieldFault;
import io.understudy.part.sheet.SheetWriter;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Creates, lists, exports and revokes authorisation codes. */
@Stateless
@Manages(BuiltInService.LICENCES)
public class AuthorisationCodeService {

    private static final int EXPORT_PAGE = 1000;
    private static final List<String> HEADINGS =
            List.of(
                    "code",
                    "product",
                    "quantity",
                    "months",
                    "note",
                    "state",
                    "created",
                    "used",
                    "ends",
                    "licence",
                    "node",
                    "host",
                    "end user",
                    "renewal");

    @Inject private AuthorisationCodeRepository codes;
    @Inject private LicenceSettingRepository settings;
    @Inject private LicenceRules rules;

    /** Creates codes; refused at a site. */
    public List<AuthorisationCode> create(
            @NotNull(message = LicenceErrors.NO_BODY) @Valid AuthorisationCodeRequest request,
            String creator)
            throws ServiceException {
        LicenceFields fields = new LicenceFields(0);
        AuthorisationCodeRequest parsed =
                new AuthorisationCodeRequest(
                        fields.needed("product", request.product()),
                        request.quantity(),
                        request.months(),
                        Objects.requireNonNullElse(request.codes(), 1),
                        fields.remark("note", request.note()),
                        Boolean.TRUE.equals(request.renewal()));
        if (parsed.renewal() && parsed.months() == null) {
            fields.add("months", FieldFault.MISSING, "");
        }
        fields.check();
        settings.requireNoCentre();
        Instant now = rules.clock().instant();
        List<AuthorisationCodeEntity> created =
                Stream.generate(() -> CodeText.format(rules.newSecret()))
                        .limit(parsed.codes())
                        .map(code -> new AuthorisationCodeEntity(code, parsed, creator, now))
                        .toList();
        codes.addAll(created);
        return created.stream()
                .map(AuthorisationCodeEntity::toView)
                .sorted(Comparator.comparingLong(AuthorisationCode::id))
                .toList();
    }

    /**
     * Returns a page of codes.
     *
     * @param after the cursor of the previous page; empty for the first page
     */
    @ReadOnly
    public AuthorisationCodes list(CodeFilter filter, String after, int limit)
            throws ServiceException {
        long belowId =
                after.isEmpty()
                        ? Long.MAX_VALUE
                        : after.matches("\\d{1,18}") ? Long.parseLong(after) : 0;
        List<AuthorisationCode> found = codes.search(filter, belowId, limit + 1);
        return new AuthorisationCodes(
                found.stream().limit(limit).toList(),
                codes.count(filter),
                found.size() > limit ? Long.toString(found.get(limit - 1).id()) : "");
    }

    /** Writes the headings and all matching codes. */
    @ReadOnly
    public void export(CodeFilter filter, SheetWriter writer) throws ServiceException {
        writer.add(HEADINGS);
        List<AuthorisationCode> page = codes.search(filter, Long.MAX_VALUE, EXPORT_PAGE);
        while (!page.isEmpty()) {
            page.forEach(code -> writer.add(row(code)));
            page = codes.search(filter, page.get(page.size() - 1).id(), EXPORT_PAGE);
        }
    }

    private static List<?> row(AuthorisationCode code) {
        return Arrays.<Object>asList(
                code.code(),
                code.product(),
                code.quantity(),
                code.months(),
                code.note(),
                code.state(),
                code.created(),
                code.used(),
                code.ends(),
                code.licence(),
                code.node(),
                code.host(),
                code.endUser(),
                code.renewal() ? "yes" : "no");
    }

    /** Revokes a code that has not been used. */
    public LicenceChange<AuthorisationCode> revoke(long id) throws ServiceException {
        AuthorisationCodeEntity code = codes.find(id).orElseThrow(() -> LicenceErrors.notFound(id));
        AuthorisationCode before = code.toView();
        code.revoke();
        return new LicenceChange<>(before, code.toView());
    }
}
