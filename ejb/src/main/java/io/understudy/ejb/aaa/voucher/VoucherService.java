package io.understudy.ejb.aaa.voucher;

import io.understudy.aaa.policy.RuleDates;
import io.understudy.aaa.policy.RuleValues;
import io.understudy.aaa.policy.VoucherNames;
import io.understudy.ejb.aaa.RadiusConfiguration;
import io.understudy.ejb.aaa.group.RadiusGroupRepository;
import io.understudy.ejb.aaa.quota.Limits;
import io.understudy.ejb.aaa.quota.QuotaSetting;
import io.understudy.ejb.aaa.rule.AttributeRule;
import io.understudy.ejb.aaa.rule.RadiusFields;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.Manages;
import io.understudy.ejb.management.ReadOnly;
import io.understudy.ejb.otp.QrCodes;
import io.understudy.part.control.ServiceException;
import io.understudy.part.sheet.RowStore;
import io.understudy.part.sheet.SheetWriter;
import io.understudy.part.store.SealedSecrets;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.time.Clock;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Creates, reports and revokes vouchers. Only {@link #cards} returns their codes. */
@Stateless
@Manages(BuiltInService.AAA)
public class VoucherService {

    private static final int MAX_BATCHES = 1_000;

    @Inject private VoucherRepository vouchers;
    @Inject private RadiusGroupRepository groups;
    @Inject private RadiusConfiguration configuration;
    @Inject private Clock clock;

    /** Returns the batches, newest first. */
    @ReadOnly
    public List<VoucherBatch> list() throws ServiceException {
        return vouchers.findBatches(MAX_BATCHES).stream().map(VoucherBatchEntity::view).toList();
    }

    /** Returns a batch with the use of each voucher. */
    @ReadOnly
    public VoucherBatchDetails get(long id) throws ServiceException {
        ZonedDateTime now = now();
        return new VoucherBatchDetails(
                require(id).view(), load(id).stream().map(voucher -> voucher.view(now)).toList());
    }

    /**
     * Returns the unused vouchers of a batch with their codes: a used one is somebody's password.
     */
    @ReadOnly
    public List<VoucherCard> cards(long id) throws ServiceException {
        ZonedDateTime now = now();
        Optional<SealedSecrets> cipher = configuration.cipher();
        List<VoucherCard> cards = new ArrayList<>();
        for (StoredVoucher voucher : load(id)) {
            if (voucher.state(now) == Voucher.State.UNUSED && voucher.code().isPresent()) {
                String code = decrypt(voucher, cipher);
                cards.add(
                        new VoucherCard(
                                voucher.name(),
                                code,
                                QuotaSetting.of(voucher.checks()),
                                voucher.expiry(now.getZone()).map(Instant::toString).orElse(null),
                                QrCodes.rows(voucher.name() + "-" + code)));
            }
        }
        return cards;
    }

    private static String decrypt(StoredVoucher voucher, Optional<SealedSecrets> cipher)
            throws ServiceException {
        String code = voucher.code().orElseThrow();
        return SealedSecrets.isSealed(code)
                ? cipher.flatMap(secrets -> secrets.open(code))
                        .orElseThrow(
                                () ->
                                        new ServiceException(
                                                ServiceException.Kind.PART_SILENT,
                                                "aaa-voucher-key",
                                                voucher.name()))
                : code;
    }

    /** Writes the {@link #cards} as a table. */
    @ReadOnly
    public void export(long id, SheetWriter writer) throws ServiceException {
        VoucherBatch batch = require(id).view();
        writer.add(List.of("name", "code", "title", "plan", "quotas", "expires", "combined"));
        for (VoucherCard card : cards(id)) {
            String quotas =
                    card.quotas().stream()
                            .map(quota -> quota.attribute() + " " + quota.limit())
                            .collect(Collectors.joining("; "));
            writer.add(
                    Arrays.asList(
                            card.name(),
                            card.code(),
                            batch.title(),
                            batch.plan(),
                            quotas,
                            card.expires(),
                            VoucherNames.combined(card.name(), card.code())));
        }
    }

    /** Creates a batch. Each voucher gets a copy of the plan's quotas, so it keeps its value. */
    public VoucherBatch create(
            @NotNull(message = "part-body-wrong") @Valid VoucherBatchRequest request, String caller)
            throws ServiceException {
        ZonedDateTime now = now();
        RadiusFields fields = new RadiusFields();
        String plan = fields.required("plan", request.plan());
        String title = fields.text("title", request.title());
        Instant expires = fields.end("expires", request.expires(), now.getZone());
        fields.throwIfInvalid();
        List<AttributeRule> checks = new ArrayList<>(quotasOf(plan));
        if (expires != null) {
            if (!expires.isAfter(now.toInstant())) {
                throw invalid("aaa-voucher-expired", request.expires());
            }
            checks.add(
                    AttributeRule.set(
                            StoredVoucher.EXPIRATION, RuleDates.write(expires, now.getZone())));
        }
        if (list().size() >= MAX_BATCHES) {
            throw invalid("aaa-voucher-batches", MAX_BATCHES);
        }
        VoucherBatchEntity batch =
                addWithUnusedNames(
                        () ->
                                new VoucherBatchEntity(
                                        plan,
                                        title,
                                        request.count(),
                                        expires,
                                        now.toInstant().truncatedTo(ChronoUnit.SECONDS),
                                        caller));
        addVouchers(batch.view(), checks);
        return batch.view();
    }

    private List<AttributeRule> quotasOf(String plan) throws ServiceException {
        List<AttributeRule> checks = groups.get(plan).checks();
        if (checks.stream()
                .anyMatch(
                        row ->
                                row.holdsPassword()
                                        || (row.is("Auth-Type")
                                                && RuleValues.unquote(row.value())
                                                        .equalsIgnoreCase("Accept")))) {
            throw invalid("aaa-voucher-open-plan", plan);
        }
        List<AttributeRule> quotas =
                Limits.quotaRows(checks).values().stream()
                        .map(row -> AttributeRule.set(row.attribute(), row.value()))
                        .toList();
        if (quotas.isEmpty()) {
            throw invalid("aaa-voucher-plan", plan);
        }
        return quotas;
    }

    /** After a restore, the journals bring back the sessions of batches that the database lacks. */
    private VoucherBatchEntity addWithUnusedNames(Supplier<VoucherBatchEntity> batches)
            throws ServiceException {
        for (int attempt = 0; ; attempt++) {
            VoucherBatchEntity batch = batches.get();
            vouchers.add(batch);
            Optional<String> used = vouchers.findUsed(names(batch.view()));
            if (used.isEmpty()) {
                return batch;
            }
            if (attempt == MAX_BATCHES) {
                throw new ServiceException(
                        ServiceException.Kind.NAME_TAKEN, "aaa-voucher-taken", used.get());
            }
            vouchers.delete(batch, List.of());
        }
    }

    private static List<String> names(VoucherBatch batch) {
        return IntStream.rangeClosed(1, batch.count())
                .mapToObj(number -> String.format(Locale.ROOT, "v%d-%04d", batch.id(), number))
                .toList();
    }

    private void addVouchers(VoucherBatch batch, List<AttributeRule> checks)
            throws ServiceException {
        List<String> names = names(batch);
        vouchers.requireFree(names, configuration.maxUsers());
        Optional<SealedSecrets> cipher = configuration.cipher();
        List<String> codes =
                Stream.generate(VoucherCodes::next)
                        .limit(names.size())
                        .map(code -> RowStore.kept(cipher, code, null))
                        .toList();
        vouchers.addVouchers(batch, names, codes);
        for (AttributeRule check : checks) {
            vouchers.addCheck(names, check);
        }
    }

    /**
     * Blocks vouchers. The daemon then disconnects their sessions.
     *
     * @param name one voucher of the batch; empty for all
     */
    public VoucherBatchDetails revoke(long id, String name) throws ServiceException {
        List<StoredVoucher> chosen =
                load(id).stream()
                        .filter(voucher -> name.isEmpty() || voucher.name().equals(name))
                        .toList();
        if (chosen.isEmpty() && !name.isEmpty()) {
            throw new ServiceException(
                    ServiceException.Kind.NOT_FOUND, "aaa-voucher-unknown", id, name);
        }
        vouchers.addCheck(
                chosen.stream()
                        .filter(voucher -> !voucher.checks().isEmpty() && !voucher.isRevoked())
                        .map(StoredVoucher::name)
                        .toList(),
                StoredVoucher.REJECT);

        return get(id);
    }

    /** Deletes a batch with its users. The daemon then disconnects their sessions. */
    public VoucherBatch delete(long id) throws ServiceException {
        VoucherBatchEntity batch = require(id);
        List<String> names = load(id).stream().map(StoredVoucher::name).toList();

        vouchers.delete(batch, names);
        return batch.view();
    }

    private List<StoredVoucher> load(long id) throws ServiceException {
        configuration.refreshDictionary();
        return vouchers.findVouchers(require(id).id(), now());
    }

    private VoucherBatchEntity require(long id) throws ServiceException {
        return vouchers.findBatch(id)
                .orElseThrow(
                        () ->
                                new ServiceException(
                                        ServiceException.Kind.NOT_FOUND,
                                        "aaa-voucher-batch-unknown",
                                        id));
    }

    private ZonedDateTime now() throws ServiceException {
        return clock.instant().atZone(configuration.zone());
    }

    private static ServiceException invalid(String key, Object... values) {
        return new ServiceException(ServiceException.Kind.MALFORMED_REQUEST, key, values);
    }
}
