package io.understudy.aaa.server;

import io.understudy.aaa.change.Contacts;
import io.understudy.aaa.drop.DropReason;
import io.understudy.aaa.journal.AccountingRecord;
import io.understudy.aaa.journal.Journal;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.packet.Proof;
import io.understudy.aaa.policy.Device;
import io.understudy.aaa.policy.Policy;
import io.understudy.aaa.proxy.RealmProxy;
import io.understudy.aaa.traffic.PortMonitor;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Answers accounting as soon as it is on this host's disk, whatever the database does. */
final class AccountingDesk extends Desk {

    private final Journal journal;
    private final Optional<RealmProxy> proxy;
    private final Clock clock;

    AccountingDesk(
            Supplier<Optional<Policy>> policies,
            PortMonitor monitor,
            int mostOfOne,
            Contacts contacts,
            Journal journal,
            Optional<RealmProxy> proxy,
            Clock clock) {
        super(policies, monitor, mostOfOne, contacts);
        this.journal = journal;
        this.proxy = proxy;
        this.clock = clock;
    }

    @Override
    int statusAnswer() {
        return Packet.ACCOUNTING_RESPONSE;
    }

    @Override
    DropReason prove(Packet packet, Device device, InetSocketAddress from) {
        if (packet.code() != Packet.ACCOUNTING_REQUEST) {
            return DropReason.WRONG_KIND;
        }
        return Proof.isAccountingOf(packet, device.secret()) ? null : DropReason.WRONG_SECRET;
    }

    @Override
    DropReason take(RadiusCall call, Policy policy) {
        AccountingRecord record =
                new AccountingRecord(
                        clock.instant(), call.from().getAddress(), call.packet().bytes());
        boolean taken =
                journal.add(
                        record.bytes(), () -> call.answer(Packet.ACCOUNTING_RESPONSE, List.of()));
        if (taken && proxy.isPresent()) {
            proxy.get().forwardAccounting(call.packet(), call.device());
        }
        return taken ? null : DropReason.BUSY;
    }
}
