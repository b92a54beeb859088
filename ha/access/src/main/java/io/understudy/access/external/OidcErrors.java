package io.understudy.access.external;

import io.understudy.access.account.model.ProviderSettings;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;

/** The two kinds of failure of an OpenID Connect login. */
final class OidcErrors {

    private OidcErrors() {}

    /** The provider is unreachable, or does not follow the protocol. */
    static RefusedException unavailable(ProviderSettings settings, Phrase cause) {
        return new RefusedException(
                ErrorCode.PROVIDER_SILENT, Phrase.of("does-not-answer-as", settings.name(), cause));
    }

    /** The provider's response does not authenticate the user. */
    static RefusedException rejected(Phrase cause) {
        return new RefusedException(
                ErrorCode.PROVIDER_REFUSED, Phrase.of("providers-answer-proves-nobody", cause));
    }
}
