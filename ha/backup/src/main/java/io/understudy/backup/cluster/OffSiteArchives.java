package io.understudy.backup.cluster;

import io.understudy.backup.catalog.CatalogEntry;
import io.understudy.backup.repository.RcloneRepository;
import io.understudy.backup.repository.Repository;
import io.understudy.backup.repository.RepositoryIndex;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/** The archives of this cluster at the off-site target. */
record OffSiteArchives(Repository repository, RepositoryIndex index) implements ArchiveLocation {
    @Override
    public List<CatalogEntry> list() {
        return entries(repository.toString(), index);
    }

    static List<CatalogEntry> entries(String remote, RepositoryIndex index) {
        return index.newest().stream()
                .map(
                        archive ->
                                ArchiveLocation.entry(
                                        archive,
                                        archive.node(),
                                        remote + (remote.matches(".*[:/]") ? "" : "/") + archive,
                                        index.archives().get(archive)))
                .toList();
    }

    @Override
    public InputStream open(CatalogEntry archive) throws IOException {
        return repository.open(archive.id());
    }

    @Override
    public void delete(CatalogEntry archive) throws IOException {
        repository.delete(List.of(archive.id() + RcloneRepository.CHECKSUM));
        repository.delete(List.of(archive.id()));
    }
}
