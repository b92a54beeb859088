package io.understudy.host.guard;

import io.understudy.host.port.HostGate;
import io.understudy.host.process.MarkedProcesses;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The last one standing: a shell that waits until this process is gone, however it went, and then
 * takes away the addresses of the registry and kills what lives in its enclosures. Children of the
 * app server are killed by the kernel when it dies; what they started is nobody's child, and
 * without this it would outlive a kill of launcher and app server together. An app server that
 * lives on hands its instances over in good order: it is waited for, up to a minute.
 *
 * <p>An address would stay for the second that the kernel was told, while the other node, with
 * proof of this one's death, takes it in less. Safe for use by several threads.
 */
final class Sentinel implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(Sentinel.class.getName());

    /**
     * Reads nothing until the other end of its input is closed, by the kernel or, after a word, by
     * {@link #close}. Of the registry's processes the first is the app server. Where that is
     * another one after the wait, a new launcher has cleared all and goes on by itself.
     */
    private static final String SCRIPT =
            """
            trap '' INT TERM HUP
            PATH=$PATH:/usr/sbin:/sbin
            registry=$0
            # Whether the process $1 that started at $2 runs no more: proc_pid_stat(5).
            over() {
                start=$2
                read -r stat 2>/dev/null <"/proc/$1/stat" || return 0
                set -- ${stat##*) }
                case $1 in [ZXx]) return 0 ;; esac
                [ "${20}" != "$start" ]
            }
            server() {
                while read -r kind rest; do
                    case $kind in
                    [0-9]*) echo "$kind $rest"; return ;;
                    esac
                done <"$registry"
            }
            read -r word
            gate=
            while read -r kind rest; do
                [ "$kind" = address ] || continue
                # Word splitting is meant: ADDRESS/PREFIX dev INTERFACE.
                if ip address delete $rest; then gate=${gate:-idle}; else gate=needed; fi
            done <"$registry"
            # Without the command nft the gate's elements end by themselves, within seconds.
            [ "$gate" != idle ] || nft 'delete table inet TABLE; delete table arp TABLE' &
            server=$(server)
            looks=0
            while [ -z "$word" ] && [ $looks -lt 300 ] && ! over $server; do
                sleep 0.2 || sleep 1
                looks=$((looks + 1))
            done
            [ "$(server)" = "$server" ] || exit 0
            mark=
            while read -r kind name; do
                case $kind:$name in
                group:/run/understudy/active/?*) rm -rf "$name"; touch -c /etc/cron.d & ;;
                group:/*)
                    # Kernels before 5.14 have no cgroup.kill.
                    if [ -e "$name/cgroup.kill" ]; then
                        echo 1 >"$name/cgroup.kill"
                    else
                        for round in 1 2 3; do
                            kill -9 $(find "$name" -name cgroup.procs -exec cat {} +)
                        done
                    fi
                    [ ! -e "$name/cgroup.freeze" ] || echo 0 >"$name/cgroup.freeze" ;;
                group:*) mark=${name%%/*}/ ;;
                esac
            done <"$registry"
            [ -n "$mark" ] || exit 0
            for round in 1 2 3; do
                for file in $(grep -lsF -e "VARIABLE=$mark" /proc/[0-9]*/environ); do
                    file=${file%/environ}
                    kill -9 "${file#/proc/}"
                done
            done
            """
                    .replace("TABLE", HostGate.TABLE)
                    .replace("VARIABLE", MarkedProcesses.VARIABLE);

    private final Path registry;
    private Optional<Process> shell = Optional.empty();

    Sentinel(Path registry) {
        this.registry = registry;
    }

    /** Starts it if it does not run. */
    synchronized void ensure() {
        if (shell.filter(Process::isAlive).isPresent()) {
            return;
        }
        try {
            shell =
                    Optional.of(
                            new ProcessBuilder("/bin/sh", "-c", SCRIPT, registry.toString())
                                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                                    .start());
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "no sentinel: what services left in the background, and addresses, would outlive a kill of this process"
                            + " and the server together",
                    e);
        }
    }

    /** Lets it do its work and end, as if this process were gone. */
    @Override
    public synchronized void close() {
        shell.ifPresent(
                process -> {
                    try (OutputStream input = process.getOutputStream()) {
                        input.write("now\n".getBytes(StandardCharsets.US_ASCII));
                    } catch (IOException e) {
                        process.destroyForcibly();
                    }
                });
    }
}
