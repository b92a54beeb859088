package io.understudy.systemtests;

import static io.understudy.systemtests.BareHosts.CLIENT;
import static io.understudy.systemtests.Layout.ALPHA;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Gives both servers Debian's Podman or Docker, and the client a registry with an image built from
 * BusyBox. Each engine has its host's own files, sockets and network.
 *
 * @param engine {@code podman} or {@code docker}
 */
record ContainerHosts(BareHosts hosts, String engine) {

    static final String IMAGE = "registry.example.org/site";

    /**
     * The hosts' files are an overlay already, they share /dev/shm, and their control groups may
     * have no controllers. The runtime waits before it creates a container while /run/hold exists.
     */
    private static final String COMMON =
            """
            rm -rf /usr/local/bin/docker .docker /var/lib/docker /var/lib/containers
            echo '10.77.0.4 registry.example.org' >> /etc/hosts
            cat > /usr/local/sbin/runc <<'END'
            #!/bin/sh
            case " $* " in *' create '*)
                while [ -e /run/hold ]; do touch /run/held; sleep 0.1; done
                /usr/sbin/runc "$@"; status=$?; echo $status > /run/created; exit $status
            esac
            exec /usr/sbin/runc "$@"
            END
            chmod +x /usr/local/sbin/runc
            mkdir -p /etc/containers /etc/docker
            cat > /etc/containers/storage.conf <<'END'
            [storage]
            driver = "vfs"
            runroot = "/run/containers/storage"
            graphroot = "/var/lib/containers/storage"
            END
            cat > /etc/containers/containers.conf <<'END'
            [containers]
            default_ulimits = ["nofile=4096:4096", "nproc=4096:4096"]
            pids_limit = 0
            [engine]
            runtime = "runc"
            lock_type = "file"
            events_logger = "none"
            [engine.runtimes]
            runc = ["/usr/local/sbin/runc"]
            END
            cat > /etc/containers/registries.conf <<'END'
            [[registry]]
            location = "registry.example.org"
            insecure = true
            END
            """;

    private static final String DOCKER =
            """
            cat > /etc/docker/daemon.json <<'END'
            { "bridge": "none", "iptables": false, "ip-forward": false, "storage-driver": "vfs",
              "insecure-registries": ["registry.example.org"],
              "default-ulimits": { "nofile": { "Name": "nofile", "Soft": 4096, "Hard": 4096 } },
              "exec-opts": ["native.cgroupdriver=%s"] }
            END
            cat > /etc/systemd/system/docker.service <<'END'
            [Service]
            Type=notify
            ExecStart=/usr/sbin/dockerd
            Delegate=yes
            KillMode=process
            END
            systemctl daemon-reload
            systemctl start docker
            """;

    /** It stops on SIGUSR1 alone, and logs the time since the boot if it has /ticks. */
    private static final String REGISTRY =
            """
            cat > registry.yml <<'END'
            version: 0.1
            storage: { filesystem: { rootdirectory: /root/registry } }
            http: { addr: "10.77.0.4:80" }
            END
            systemd-run --quiet --unit=registry docker-registry serve /root/registry.yml
            mkdir -p image/bin
            cp /usr/bin/busybox image/bin
            for name in sh httpd cat id usleep; do ln -s busybox image/bin/$name; done
            cat > image/serve <<'END'
            #!/bin/sh
            trap 'echo stopped in order; exit 0' USR1
            echo "version $(cat /version) on $UNDERSTUDY_NODE"
            httpd -p 8000 -h /data
            while :; do
                read now idle < /proc/uptime
                [ ! -d /ticks ] || echo $now >> /ticks/log
                usleep 20000
            done
            END
            chmod +x image/serve
            curl -fsS --retry 30 --retry-connrefused --retry-delay 1 http://registry.example.org/v2/
            """;

    /** Says why the engines cannot be had here; empty if they can. */
    static Optional<String> obstacle() {
        return Stream.of(
                        "bin/podman",
                        "sbin/dockerd",
                        "sbin/runc",
                        "bin/docker-registry",
                        "bin/busybox")
                .map(Path.of("/usr")::resolve)
                .filter(program -> !Files.isExecutable(program))
                .map(program -> program + " is missing; run bin/install-test-tools --slow")
                .findFirst()
                .or(BareHosts::obstacle);
    }

    /** Starts the registry with the tags 1 and 2, and the engines. */
    void install() {
        hosts.type(CLIENT, COMMON + REGISTRY);
        publish("1", "1");
        publish("2", "2");
        for (String node : Layout.NODES) {
            hosts.type(node, COMMON);
            startEngine(node);
        }
    }

    /** Builds a version of the image, and pushes it under a tag. */
    void publish(String tag, String version) {
        hosts.type(
                CLIENT,
                """
                echo %2$s > image/version
                tar -C image -c . | podman import -q -c 'CMD ["/serve"]' -c 'VOLUME /data' \\
                    -c 'STOPSIGNAL SIGUSR1' - %1$s
                podman push -q %1$s
                """
                        .formatted(IMAGE + ":" + tag, version));
    }

    /** Does what the engine's units do at boot. Docker has another cgroup driver on each node. */
    private void startEngine(String node) {
        hosts.type(
                node,
                isDocker()
                        ? DOCKER.formatted(node.equals(ALPHA) ? "systemd" : "cgroupfs")
                        : "podman start --all --filter restart-policy=always");
    }

    boolean isDocker() {
        return engine.equals("docker");
    }

    /** Runs the engine's command on a node. */
    String run(String node, String arguments) {
        return hosts.type(node, engine + " " + arguments);
    }

    /** Cuts a node's power and boots it, with its engine but without Understudy. */
    void powerCycle(String node) throws IOException {
        hosts.lab().unplug(node);
        hosts.restart(node);
        startEngine(node);
    }
}
