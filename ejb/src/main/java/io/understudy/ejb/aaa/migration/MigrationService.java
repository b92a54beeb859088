package io.understudy.ejb.aaa.migration;

import io.understudy.ejb.aaa.RadiusConfiguration;
import io.understudy.ejb.imports.ImportRequest;
import io.understudy.ejb.imports.ImportService;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.part.control.ServiceException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.InputStream;

/** Runs imports from FreeRADIUS as batch jobs. */
@ApplicationScoped
public class MigrationService {

    @Inject private ImportService imports;
    @Inject private RadiusConfiguration configuration;

    /**
     * Stores all rows of an upload or none, and waits for the result.
     *
     * @param replace whether existing users, groups and clients are replaced instead of refused
     * @param who imports it; empty for a dry run
     */
    public MigrationReport run(InputStream upload, boolean replace, String who)
            throws ServiceException {
        Migration migration =
                new Migration(configuration.cipher(), configuration.maxUsers(), replace);
        imports.run(
                BuiltInService.AAA,
                new ImportRequest("freeradius", "", who, "", ""),
                upload,
                migration);
        return migration.report();
    }
}
