package io.understudy.storage.directory;

import io.understudy.os.threads.Threads;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * Collects the paths that inotify reports for one tree. They are only hints: the regular rounds
 * find all that is missed here. Thread-safe.
 */
final class ChangeWatcher implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(ChangeWatcher.class.getName());

    /** For all trees together; half of the smallest usual limit, which systemd shares. */
    private static final int MAX_DIRECTORIES = 4096;

    private static final int MAX_PATHS = 1024;
    private static final long SMALL_BYTES = 1 << 20;

    /** The watchers of each directory, with its path in their tree. Also the shared lock. */
    private static final Map<WatchKey, Map<ChangeWatcher, String>> WATCHED = new HashMap<>();

    private static WatchService service;

    private final Runnable onChange;
    private final Set<String> directories = new HashSet<>();
    private final Set<String> changed = new HashSet<>();
    private String only = "";

    /** Whether changes may have been missed since {@link #take}. */
    private volatile boolean incomplete;

    ChangeWatcher(Runnable onChange) {
        this.onChange = onChange;
    }

    void watch(FileTree tree, String directory) {
        try {
            WatchService shared;
            synchronized (WATCHED) {
                only = tree.top();
                if (directories.contains(directory)) {
                    return;
                }
                if (WATCHED.size() >= MAX_DIRECTORIES) {
                    incomplete = true;
                    return;
                }
                shared = service();
            }
            WatchKey key =
                    tree.resolve(directory)
                            .register(
                                    shared,
                                    StandardWatchEventKinds.ENTRY_CREATE,
                                    StandardWatchEventKinds.ENTRY_MODIFY,
                                    StandardWatchEventKinds.ENTRY_DELETE);
            synchronized (WATCHED) {
                // A renamed directory keeps its key.
                directories.remove(
                        WATCHED.computeIfAbsent(key, any -> new HashMap<>()).put(this, directory));
                directories.add(directory);
            }
        } catch (IOException e) {
            incomplete = true;
            LOG.log(System.Logger.Level.DEBUG, "only regular rounds cover a directory", e);
        }
    }

    private static WatchService service() throws IOException {
        if (service == null) {
            WatchService created = FileSystems.getDefault().newWatchService();
            Threads.create("understudy-files-watch", () -> dispatch(created)).start();
            service = created;
        }
        return service;
    }

    private static void dispatch(WatchService events) {
        try {
            while (true) {
                WatchKey key = events.take();
                List<WatchEvent<?>> happened = key.pollEvents();
                Map<ChangeWatcher, String> watchers;
                synchronized (WATCHED) {
                    watchers = Map.copyOf(WATCHED.getOrDefault(key, Map.of()));
                    watchers.forEach(
                            (watcher, directory) ->
                                    happened.forEach(
                                            event -> watcher.add(directory, event.context())));
                    if (!key.reset()) {
                        WATCHED.remove(key);
                        watchers.forEach(
                                (watcher, directory) -> watcher.directories.remove(directory));
                    }
                }
                watchers.keySet().forEach(watcher -> watcher.onChange.run());
                // Lets the events of a busy file be merged.
                TimeUnit.MILLISECONDS.sleep(2);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void add(String directory, Object context) {
        if (context instanceof Path name && changed.size() < MAX_PATHS) {
            String path = (directory.isEmpty() ? "" : directory + "/") + FileNames.encode(name);
            if (directories.remove(path)) {
                // It may have been replaced, so the next round registers all below it again.
                directories.removeIf(below -> below.startsWith(path + "/"));
            }
            if (only.isEmpty() ? !path.equals(DirectoryState.MARKER) : path.equals(only)) {
                changed.add(path);
            }
        } else {
            incomplete = true;
        }
    }

    /** Returns whether all directories are watched, and nothing has changed in them. */
    boolean isQuiet() {
        return !incomplete && !hasChanges();
    }

    boolean hasChanges() {
        synchronized (WATCHED) {
            return !changed.isEmpty();
        }
    }

    /**
     * Returns whether all changes are known, and are to small files. Sending only some would keep
     * files apart that belong together, such as a database and its journal.
     */
    boolean hasOnlySmallChanges(Path root) {
        List<String> paths;
        synchronized (WATCHED) {
            paths = List.copyOf(changed);
        }
        return !incomplete
                && paths.stream()
                        .allMatch(
                                path ->
                                        root.resolve(FileNames.decode(path)).toFile().length()
                                                <= SMALL_BYTES);
    }

    /** Returns the paths since the last call, in the order of an index. */
    NavigableSet<String> take() {
        NavigableSet<String> paths = new TreeSet<>(FileNames::compare);
        synchronized (WATCHED) {
            paths.addAll(changed);
            changed.clear();
            incomplete = false;
        }
        return paths;
    }

    @Override
    public void close() {
        List<WatchKey> unused;
        synchronized (WATCHED) {
            WATCHED.values().forEach(watchers -> watchers.remove(this));
            unused = WATCHED.keySet().stream().filter(key -> WATCHED.get(key).isEmpty()).toList();
            unused.forEach(WATCHED::remove);
        }
        unused.forEach(WatchKey::cancel);
    }
}
