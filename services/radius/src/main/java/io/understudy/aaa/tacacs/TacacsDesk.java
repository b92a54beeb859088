package io.understudy.aaa.tacacs;

import io.understudy.aaa.explanation.RejectionRecorder;
import io.understudy.aaa.journal.CommandRecord;
import io.understudy.aaa.journal.Journal;
import io.understudy.aaa.journal.LoginRecord;
import io.understudy.aaa.login.Logins;
import io.understudy.aaa.login.TotpLogins;
import io.understudy.aaa.policy.Device;
import io.understudy.aaa.policy.Policy;
import io.understudy.aaa.policy.RuleTrace;
import io.understudy.part.secret.CommandMask;
import java.net.InetAddress;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Answers administrators and writes down what they do. What this server cannot know or store is an
 * error and no refusal: then the device asks its next server.
 */
public final class TacacsDesk {

    private static final long STORE_SECONDS = 3;

    private final Administrators administrators;
    private final Journal journal;
    private final Consumer<LoginRecord> record;
    private final RejectionRecorder rejections = new RejectionRecorder();
    private final Clock clock;
    private final String node;

    /**
     * @param slow checks passwords that take long; refuses when it has enough to do
     */
    public TacacsDesk(
            Supplier<Optional<Policy>> policies,
            Logins logins,
            ExecutorService slow,
            Journal journal,
            Consumer<LoginRecord> record,
            Clock clock,
            String node) {
        this.administrators = new Administrators(policies, logins, slow, clock);
        this.journal = journal;
        this.record = record;
        this.clock = clock;
        this.node = node;
    }

    /** Returns the answer to a login with its password, which may be the question for a code. */
    byte[] logIn(LoginStart start, Optional<String> code, Device device, InetAddress address) {
        boolean more = start.service() == LoginStart.ENABLE;
        RuleTrace trace = new RuleTrace();
        AdminVerdict verdict =
                administrators.logIn(
                        start.caller(),
                        address,
                        start.password(),
                        code,
                        more ? start.level() : 0,
                        trace);
        if (verdict.kind() == AdminVerdict.Kind.CODE_NEEDED
                && start.method() == LoginStart.BY_QUESTIONS) {
            return LoginReply.body(LoginReply.GET_PASSWORD, TotpLogins.PROMPT);
        }
        if (verdict.kind() != AdminVerdict.Kind.UNKNOWN) {
            LoginRecord login =
                    new LoginRecord(
                            clock.instant(),
                            verdict.kind() == AdminVerdict.Kind.YES,
                            start.caller().user(),
                            more ? "TACACS+ enable" : "TACACS+",
                            start.caller().station(),
                            device.name(),
                            address.getHostAddress(),
                            start.caller().port(),
                            verdict.why(),
                            verdict.rule(),
                            node);
            record.accept(rejections.explain(login, trace, null));
        }
        return switch (verdict.kind()) {
            case YES -> LoginReply.body(LoginReply.PASS, "");
            case NO, CODE_NEEDED -> LoginReply.body(LoginReply.FAIL, "");
            case UNKNOWN -> LoginReply.body(LoginReply.ERROR, verdict.why());
        };
    }

    /** Returns the answer to the question whether somebody may do something. */
    byte[] mayDo(AdminRequest wish, Device device, InetAddress address) {
        AdminVerdict verdict = administrators.mayDo(wish, address);
        switch (verdict.kind()) {
            case YES -> {
                return AdminRequest.decision(AdminRequest.ALLOWED, "", verdict.told());
            }
            case NO -> {
                CommandRecord refused = recordOf(CommandRecord.Kind.REFUSED, wish, device, address);
                journal.add(refused.bytes(), () -> {});
                return AdminRequest.decision(
                        AdminRequest.REFUSED, "Not allowed: " + verdict.why() + ".", List.of());
            }
            default -> {
                return AdminRequest.decision(AdminRequest.UNDECIDED, verdict.why(), List.of());
            }
        }
    }

    /** Returns the answer to accounting, as soon as it is on this host's disk. */
    byte[] account(AdminRequest done, Device device, InetAddress address) {
        CommandRecord.Kind kind = CommandRecord.Kind.TYPED;
        if (done.command().isEmpty()) {
            if ((done.flags() & (AdminRequest.BEGAN | AdminRequest.ENDED)) == 0) {
                // It goes on: nobody needs a row for that.
                return AdminRequest.receipt(AdminRequest.STORED);
            }
            kind =
                    (done.flags() & AdminRequest.BEGAN) != 0
                            ? CommandRecord.Kind.BEGAN
                            : CommandRecord.Kind.ENDED;
        }
        CountDownLatch stored = new CountDownLatch(1);
        boolean taken =
                journal.add(recordOf(kind, done, device, address).bytes(), stored::countDown);
        try {
            boolean kept = taken && stored.await(STORE_SECONDS, TimeUnit.SECONDS);
            return AdminRequest.receipt(kept ? AdminRequest.STORED : AdminRequest.NOT_STORED);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return AdminRequest.receipt(AdminRequest.NOT_STORED);
        }
    }

    private CommandRecord recordOf(
            CommandRecord.Kind kind, AdminRequest request, Device device, InetAddress address) {
        return new CommandRecord(
                clock.instant(),
                kind,
                request.caller().user(),
                device.name(),
                address.getHostAddress(),
                request.caller().port(),
                request.caller().station(),
                request.level(),
                CommandMask.apply(cut(request.command())),
                node);
    }

    /** The journal takes texts up to 64 KiB. */
    private static String cut(String command) {
        return command.length() > 10_000 ? command.substring(0, 10_000) : command;
    }
}
