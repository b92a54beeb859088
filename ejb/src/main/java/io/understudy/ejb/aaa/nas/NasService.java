package io.understudy.ejb.aaa.nas;

import io.understudy.ejb.aaa.RadiusConfiguration;
import io.understudy.ejb.aaa.Updated;
import io.understudy.ejb.aaa.rule.RadiusFields;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.Manages;
import io.understudy.ejb.management.ReadOnly;
import io.understudy.ejb.management.SortOrder;
import io.understudy.ejb.management.Versions;
import io.understudy.part.control.ServiceException;
import io.understudy.part.sheet.SheetWriter;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.validation.constraints.NotNull;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Manages the network access servers that may send RADIUS and TACACS+ requests. */
@Stateless
@Manages(BuiltInService.AAA)
public class NasService {

    @Inject private NasRepository repository;
    @Inject private RadiusConfiguration configuration;

    /**
     * Returns a page of entries.
     *
     * @param text part of the address, name or note; empty for all
     * @param after the cursor of the previous page; empty for the first page
     */
    @ReadOnly
    public NetworkDevices list(String text, SortOrder order, String after, int limit)
            throws ServiceException {
        int offset = after.matches("\\d{1,9}") ? Integer.parseInt(after) : 0;
        long total = repository.count(text);
        return new NetworkDevices(
                repository.withActivity(views(repository.search(text, order, offset, limit))),
                total,
                offset + limit < total ? Integer.toString(offset + limit) : "");
    }

    /** Creates a NAS, or fails with {@code NAME_TAKEN} if its address is in use. */
    public NetworkDevice create(@NotNull(message = "part-body-wrong") NasRequest request)
            throws ServiceException {
        Nas nas = new Nas(edit(NasValues.EMPTY, request));
        repository.add(nas);
        return view(nas);
    }

    /** Updates a NAS, or fails with {@code EDIT_CONFLICT} if the request's version is stale. */
    public Updated<NetworkDevice> update(
            long id, @NotNull(message = "part-body-wrong") NasRequest request)
            throws ServiceException {
        Nas nas = require(id);
        NetworkDevice before = view(nas);
        Versions.check(request.version(), before.version(), before.name());
        nas.update(edit(nas.values(), request));
        return new Updated<>(before, view(nas));
    }

    /** Deletes a NAS, and returns its last state. */
    public NetworkDevice delete(long id) throws ServiceException {
        Nas nas = require(id);
        NetworkDevice before = view(nas);
        repository.delete(nas);
        return before;
    }

    /**
     * Writes the entries that {@link #list} finds, without secrets, in the format that an import
     * reads.
     */
    @ReadOnly
    public void export(String text, SheetWriter writer) throws ServiceException {
        Set<String> matching = repository.addresses(text);
        writer.add(NasSheet.EXPORT_COLUMNS);
        repository.forEach(
                nas -> {
                    if (matching.contains(nas.address())) {
                        writer.add(NasSheet.exportRow(nas));
                    }
                });
    }

    private NasValues edit(NasValues current, NasRequest request) throws ServiceException {
        RadiusFields fields = new RadiusFields();
        NasValues edited = current.apply(request, fields, configuration.cipher());
        fields.throwIfInvalid();
        if (repository.idOf(edited.address()).filter(id -> id != current.id()).isPresent()) {
            throw new ServiceException(
                    ServiceException.Kind.NAME_TAKEN, "aaa-device-taken", edited.address());
        }
        return edited;
    }

    private Nas require(long id) throws ServiceException {
        return repository
                .find(id)
                .orElseThrow(
                        () ->
                                new ServiceException(
                                        ServiceException.Kind.NOT_FOUND, "aaa-device-unknown", id));
    }

    private NetworkDevice view(Nas nas) throws ServiceException {
        return views(List.of(nas)).get(0);
    }

    private List<NetworkDevice> views(List<Nas> entries) throws ServiceException {
        Map<Long, String> versions = repository.versions(entries);
        return entries.stream().map(nas -> nas.values().view(versions.get(nas.id()))).toList();
    }
}
