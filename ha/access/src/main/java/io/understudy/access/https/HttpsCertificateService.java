package io.understudy.access.https;

import io.understudy.access.api.Certificates;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerRefusal;
import io.understudy.cluster.trouble.Trouble;
import io.understudy.core.config.address.IpAddress;
import io.understudy.core.https.CertificateNames;
import io.understudy.core.https.ConsoleNames;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.CertificateView;
import io.understudy.core.view.InstalledView;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Lists, installs and renews the HTTPS certificates of all nodes, through the peer protocol. */
final class HttpsCertificateService implements Certificates {

    private static final PeerEndpoint<Void, CertificateView> SHOW =
            PeerEndpoint.call("/https/show", Void.class, CertificateView.class);
    private static final PeerEndpoint<Change, Done> CHANGE =
            PeerEndpoint.call("/https/change", Change.class, Done.class);

    /** Names that only local clients use. */
    private static final Set<String> OF_THE_HOST = Set.of("localhost", "127.0.0.1", "::1");

    private static final System.Logger LOG =
            System.getLogger(HttpsCertificateService.class.getName());
    private static final Duration LIMIT = Duration.ofSeconds(4);

    /** Short, because a running peer answers at once. */
    private static final Duration FIRST_LIMIT = Duration.ofSeconds(1);

    private final NodeAccess node;
    private final HttpsFiles files;
    private final Supplier<ConsoleNames> wanted;
    private final Supplier<String> trouble;
    private final Runnable look;

    /** Peer request: installs the PEM, or else returns to the cluster's CA, optionally renewing. */
    record Change(String pem, boolean renew) {}

    /** Peer response: the change is on disk. */
    record Done(boolean done) {}

    /**
     * Registers the handlers for peer requests.
     *
     * @param wanted the names that a certificate should cover
     * @param trouble why HTTPS is down or the custom certificate is not used; empty if neither
     * @param look schedules a reload, with a delay because it closes the caller's connection
     */
    HttpsCertificateService(
            NodeAccess node,
            HttpsFiles files,
            Supplier<ConsoleNames> wanted,
            Supplier<String> trouble,
            Runnable look) {
        this.node = node;
        this.files = files;
        this.wanted = wanted;
        this.trouble = trouble;
        this.look = look;
        node.server().handle(SHOW, request -> own());
        node.server()
                .handle(
                        CHANGE,
                        request -> {
                            try {
                                here(request.body());
                                look.run();
                                return new Done(true);
                            } catch (IOException e) {
                                throw new PeerRefusal(Phrase.cause(e));
                            }
                        });
    }

    private CertificateView own() {
        String name = node.node().name().value();
        String problem = trouble.get().isEmpty() ? null : trouble.get();
        try {
            List<X509Certificate> chain = files.chain();
            if (chain.isEmpty()) {
                return CertificateView.none(name, problem);
            }
            X509Certificate shown = chain.get(0);
            Optional<X509Certificate> authority = HttpsSupervisor.authority(node);
            ConsoleNames names = CertificateNames.of(shown);
            List<String> all = new ArrayList<>(names.hosts());
            names.addresses().stream().map(IpAddress::toString).forEach(all::add);
            Instant until = shown.getNotAfter().toInstant();
            return new CertificateView(
                    name,
                    all,
                    shown.getIssuerX500Principal().getName(),
                    fingerprint(shown),
                    shown.getNotBefore().toInstant().toString(),
                    until.toString(),
                    Duration.between(node.wall().instant(), until).toDays(),
                    files.isOwn(chain),
                    authority.isPresent() ? fingerprint(authority.get()) : null,
                    problem);
        } catch (IOException | GeneralSecurityException e) {
            return CertificateView.none(name, Trouble.of(e).toString());
        }
    }

    private static String fingerprint(X509Certificate certificate) throws GeneralSecurityException {
        byte[] digest = MessageDigest.getInstance("SHA-256").digest(certificate.getEncoded());
        return HexFormat.ofDelimiter(":").withUpperCase().formatHex(digest);
    }

    @Override
    public List<CertificateView> certificates() {
        List<CertificateView> all = new ArrayList<>(List.of(own()));
        Map<NodeName, CompletionStage<CertificateView>> asked = new LinkedHashMap<>();
        for (NodeName other : others()) {
            asked.put(other, node.client().call(other, SHOW, null, LIMIT));
        }
        asked.forEach(
                (other, answer) -> {
                    try {
                        all.add(await(answer));
                    } catch (IOException e) {
                        all.add(CertificateView.none(other.value(), e.getMessage()));
                    }
                });
        return all;
    }

    /** Returns the other nodes of the cluster. */
    private List<NodeName> others() {
        return HttpsSupervisor.nodes(node).stream()
                .filter(one -> !one.equals(node.node().name()))
                .sorted()
                .toList();
    }

    /** Returns whether another node already has a CA that is not replicated yet. */
    boolean isAuthorityElsewhere() {
        List<CompletionStage<CertificateView>> asked =
                node.client().others().stream()
                        .map(other -> node.client().call(other, SHOW, null, FIRST_LIMIT))
                        .toList();
        for (CompletionStage<CertificateView> answer : asked) {
            try {
                if (await(answer).authority() != null) {
                    return true;
                }
            } catch (IOException none) {
                LOG.log(System.Logger.Level.DEBUG, "a witness, or not there yet", none);
            }
        }
        return false;
    }

    private static <T> T await(CompletionStage<T> answer) throws IOException {
        try {
            return answer.toCompletableFuture().get(LIMIT.toMillis() + 500, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException(Trouble.of(e).toString(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("cut short", e);
        }
    }

    @Override
    public InstalledView install(Upload upload) throws RefusedException {
        String pem;
        CustomCertificate checked;
        try {
            pem = CertificateImport.toPem(upload);
            checked = CustomCertificate.of(pem, node.wall().instant());
        } catch (IOException e) {
            throw new RefusedException(
                    ErrorCode.REFUSED,
                    Phrase.of(
                            "certificate-cannot-be-used",
                            e instanceof UnusableCertificateException known
                                    ? known.reason()
                                    : e.getMessage()),
                    Phrase.of("nothing-was-changed-paste"));
        }
        return everywhere(new Change(pem, false), notices(checked));
    }

    private List<String> notices(CustomCertificate checked) {
        List<String> notices = new ArrayList<>();
        ConsoleNames has = CertificateNames.of(checked.chain().get(0));
        List<String> lacks = new ArrayList<>();
        wanted.get().hosts().stream()
                .filter(host -> !OF_THE_HOST.contains(host))
                .filter(host -> !CertificateNames.fits(checked.chain().get(0), host))
                .forEach(lacks::add);
        wanted.get().addresses().stream()
                .filter(address -> !has.addresses().contains(address))
                .map(IpAddress::toString)
                .filter(address -> !OF_THE_HOST.contains(address))
                .forEach(lacks::add);
        if (!lacks.isEmpty()) {
            notices.add("lacks:" + String.join(", ", lacks));
        }
        X509Certificate last = checked.chain().get(checked.chain().size() - 1);
        if (checked.chain().size() == 1
                && !last.getIssuerX500Principal().equals(last.getSubjectX500Principal())) {
            notices.add("issuer:" + last.getIssuerX500Principal().getName());
        }
        return notices;
    }

    @Override
    public InstalledView returnToCluster() throws RefusedException {
        if (!own().own() && !files.hasOwn()) {
            throw new RefusedException(
                    ErrorCode.ALREADY_THERE, Phrase.of("nodes-show-clusters-own"));
        }
        return everywhere(new Change(null, false), List.of());
    }

    @Override
    public InstalledView renew() throws RefusedException {
        if (own().own()) {
            throw new RefusedException(
                    ErrorCode.REFUSED,
                    Phrase.of("certificate-in-use-was"),
                    Phrase.of("have-its-issuer-renew"));
        }
        return everywhere(new Change(null, true), List.of());
    }

    private InstalledView everywhere(Change change, List<String> notices) throws RefusedException {
        List<String> done = new ArrayList<>();
        Map<String, String> failed = new LinkedHashMap<>();
        try {
            here(change);
            done.add(node.node().name().value());
        } catch (IOException e) {
            throw new RefusedException(
                    ErrorCode.REFUSED,
                    Phrase.of("files-in-cannot-be", files.own(), Trouble.describe(e)),
                    Phrase.of("mend-directory-then-repeat"));
        }
        Map<NodeName, CompletionStage<Done>> asked = new LinkedHashMap<>();
        for (NodeName other : others()) {
            asked.put(other, node.client().call(other, CHANGE, change, LIMIT));
        }
        asked.forEach(
                (other, answer) -> {
                    try {
                        await(answer);
                        done.add(other.value());
                    } catch (IOException e) {
                        failed.put(other.value(), e.getMessage());
                    }
                });
        look.run();
        return new InstalledView(done, failed, notices);
    }

    private void here(Change change) throws IOException {
        if (change.pem() != null) {
            CustomCertificate.of(change.pem(), node.wall().instant());
            files.own(Optional.of(change.pem().getBytes(StandardCharsets.UTF_8)));
        } else if (change.renew()) {
            files.forget();
        } else {
            files.own(Optional.empty());
        }
    }
}
