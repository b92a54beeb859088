package io.understudy.pki;

import java.security.cert.X509Certificate;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.x509.CRLDistPoint;
import org.bouncycastle.asn1.x509.DistributionPoint;
import org.bouncycastle.asn1.x509.DistributionPointName;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;

/** Reads where the CRL of a certificate is published. */
public final class DistributionPoints {

    private DistributionPoints() {}

    /** Returns the first HTTP address of a certificate's CRL; empty text if it has none. */
    public static String firstHttp(X509Certificate certificate) {
        return Stream.ofNullable(
                        certificate.getExtensionValue(Extension.cRLDistributionPoints.getId()))
                .map(
                        value ->
                                CRLDistPoint.getInstance(
                                        ASN1OctetString.getInstance(value).getOctets()))
                .flatMap(points -> Stream.of(points.getDistributionPoints()))
                .map(DistributionPoint::getDistributionPoint)
                .filter(
                        point ->
                                point != null && point.getType() == DistributionPointName.FULL_NAME)
                .flatMap(point -> Stream.of(GeneralNames.getInstance(point.getName()).getNames()))
                .filter(name -> name.getTagNo() == GeneralName.uniformResourceIdentifier)
                .map(name -> name.getName().toString())
                .filter(url -> url.matches("https?:.*"))
                .findFirst()
                .orElse("");
    }
}
