package io.understudy.web.audit;

import io.understudy.text.Phrase;
import jakarta.servlet.http.HttpServletRequest;
import java.util.concurrent.CompletionStage;

/** A resource's word on a change, for its record. Of secrets only that they changed. */
public final class AuditNote {

    /** Stands for a secret that changed. */
    public static final String CHANGED = "changed";

    static final String BEFORE = "understudy.audit.before";
    static final String AFTER = "understudy.audit.after";
    static final String OUTCOME = "understudy.audit.outcome";
    static final String COMMENT = "understudy.audit.comment";
    static final String WHO = "understudy.audit.who";
    static final String COMPLETION = "understudy.audit.completion";
    static final String NAME = "understudy.audit.name";
    static final String NODE = "understudy.audit.node";
    static final String ACTION = "understudy.audit.action";
    static final String SUMMARY = "understudy.audit.summary";

    /**
     * The end of work that continued after the response.
     *
     * @param outcome DONE or an error code
     */
    public record Completion(String outcome, String comment) {}

    /** Keeps the stage's type in a request attribute. */
    record Pending(CompletionStage<Completion> stage) {}

    private AuditNote() {}

    /** Says what was before a change, and what is after it. */
    public static void change(HttpServletRequest request, String before, String after) {
        request.setAttribute(BEFORE, before);
        request.setAttribute(AFTER, after);
    }

    /** Sets the outcome of a change that failed although its response has a success status. */
    public static void outcome(HttpServletRequest request, String code) {
        request.setAttribute(OUTCOME, code);
    }

    /** Says why it is done. */
    public static void comment(HttpServletRequest request, String comment) {
        request.setAttribute(COMMENT, comment);
    }

    /** Has a second record written when the work that this request started has ended. */
    public static void completion(HttpServletRequest request, CompletionStage<Completion> stage) {
        request.setAttribute(COMPLETION, new Pending(stage));
    }

    /** As {@link #completion}, for work whose end has to be polled. */
    public static void follow(HttpServletRequest request, OperationMonitor.Probe probe) {
        request.setAttribute(COMPLETION, probe);
    }

    /** Names the object, if the path has only its ID or nothing of it. */
    public static void name(HttpServletRequest request, String name) {
        request.setAttribute(NAME, name);
    }

    /** Names the node that acts, if that may be another one. */
    public static void node(HttpServletRequest request, String node) {
        request.setAttribute(NODE, node);
    }

    /** Replaces the route's action, if the request's body selects it. */
    public static void action(HttpServletRequest request, AuditAction action) {
        request.setAttribute(ACTION, action);
    }

    /** Replaces the route's action with a description of what a successful request has changed. */
    public static void summary(HttpServletRequest request, Phrase summary) {
        request.setAttribute(SUMMARY, summary);
    }

    /** Says who has just signed in: the request itself came from nobody. */
    public static void entered(HttpServletRequest request, String name) {
        request.setAttribute(WHO, name);
    }
}
