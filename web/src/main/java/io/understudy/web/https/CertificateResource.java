package io.understudy.web.https;

import io.understudy.access.api.Certificates;
import io.understudy.core.view.CertificateView;
import io.understudy.core.view.InstalledView;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import io.understudy.web.node.Subsystems;
import io.understudy.web.problem.Malformed;
import io.understudy.web.security.Asked;
import io.understudy.web.security.Needs;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** The certificates that the nodes show by HTTPS. */
@Path("certificates")
@RequestScoped
public class CertificateResource {

    private static final String CHANGE = "certificates.change";

    @Inject private Subsystems source;

    /**
     * A certificate of one's own.
     *
     * @param pem the certificate, those of its issuers, and the key, as text
     * @param pkcs12 a .p12 or .pfx file in Base64, instead of the text or in addition to it
     * @param password of that file, or of an encrypted key in the text
     */
    public record Own(String pem, String pkcs12, String password) {

        /** Shows neither key nor password. */
        @Override
        public String toString() {
            return "Own";
        }
    }

    /** Shows them. */
    @GET
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("cluster.read")
    @Operation(summary = "List the HTTPS certificate of each node")
    @APIResponse(responseCode = "503", description = "This node has no HTTPS")
    public List<CertificateView> certificates() throws RefusedException {
        return source.certificates().certificates();
    }

    /** Installs one. */
    @PUT
    @Path("own")
    @Consumes(MediaType.APPLICATION_JSON)
    @Produces(MediaType.APPLICATION_JSON)
    @Needs(CHANGE)
    @Operation(
            summary = "Install a custom certificate on all nodes",
            description =
                    "Send `pem` with the certificate, its issuers and the key, or"
                            + " `pkcs12` with a .p12 or .pfx file in Base64. `password` opens that"
                            + " file or an encrypted key, and is not stored. In the response,"
                            + " `notices` warns of missing names or issuers, and `failed` names"
                            + " nodes that did not install it.")
    @APIResponse(responseCode = "403", description = "Sent from another host without HTTPS")
    @APIResponse(responseCode = "409", description = "It cannot be used; nothing was changed")
    public InstalledView install(Own body, @Context HttpServletRequest request)
            throws RefusedException {
        if (!request.isSecure() && !Asked.by(request).isFromHere()) {
            throw new RefusedException(
                    ErrorCode.HTTPS_NEEDED,
                    Phrase.of("came-over-plain-http"),
                    Phrase.of("order-certificate-with-new"));
        }
        Certificates.Upload upload =
                body == null
                        ? null
                        : new Certificates.Upload(body.pem(), body.pkcs12(), body.password());
        if (upload == null || (upload.pem().isBlank() && upload.pkcs12().isEmpty())) {
            throw Malformed.lacks("pem");
        }
        return source.certificates().install(upload);
    }

    /** Goes back to the cluster's own. */
    @DELETE
    @Path("own")
    @Produces(MediaType.APPLICATION_JSON)
    @Needs(CHANGE)
    @Operation(summary = "Return all nodes to the cluster's own certificates")
    @APIResponse(responseCode = "409", description = "No custom certificate is installed")
    public InstalledView returnToCluster() throws RefusedException {
        return source.certificates().returnToCluster();
    }

    /** Makes new ones. */
    @POST
    @Path("renew")
    @Produces(MediaType.APPLICATION_JSON)
    @Needs(CHANGE)
    @Operation(summary = "Renew the certificates of all nodes now")
    @APIResponse(responseCode = "409", description = "A custom certificate is in use")
    public InstalledView renew() throws RefusedException {
        return source.certificates().renew();
    }
}
