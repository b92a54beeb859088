package io.understudy.web.problem;

import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.part.control.ServiceException;
import io.understudy.part.view.SheetFault;
import io.understudy.text.Phrase;
import java.util.LinkedHashMap;
import java.util.Map;

/** Gives the refusals of service beans and daemons their translated texts. */
public final class ServiceProblems {

    private ServiceProblems() {}

    public static RefusedException refusal(ServiceException error) {
        return new RefusedException(ErrorCode.valueOf(error.kind().name()), detail(error));
    }

    /** Returns what to write in each wrong field. */
    static Map<String, Phrase> advice(ServiceException error) {
        Map<String, Phrase> advice = new LinkedHashMap<>();
        error.faults()
                .forEach(
                        fault ->
                                advice.putIfAbsent(
                                        fault.field(), Phrase.of("fault." + fault.code())));
        advice.values().removeIf(phrase -> !phrase.known());
        return advice;
    }

    private static Phrase detail(ServiceException error) {
        if (error.faults().isEmpty()) {
            Phrase reason = Phrase.of(error.key(), error.values().toArray());
            return reason.known() ? reason : Phrase.plain(error.getMessage());
        }
        SheetFault fault = error.faults().get(0);
        Phrase advice = Phrase.of("fault." + fault.code());
        String subject =
                fault.value().isEmpty()
                        ? fault.field()
                        : fault.field() + " '" + fault.value() + "'";
        return advice.known()
                ? Phrase.of("and-said", subject, advice)
                : Phrase.plain(error.getMessage());
    }
}
