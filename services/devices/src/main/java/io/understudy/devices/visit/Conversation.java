package io.understudy.devices.visit;

import io.understudy.devices.speak.DeviceTroubleException;
import io.understudy.devices.visit.Reading.Moment;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** A visit that blocks: each method takes as long as the device does. For one thread at a time. */
interface Conversation extends AutoCloseable {

    Reading read(Moment moment) throws DeviceTroubleException;

    void keepEarlier() throws DeviceTroubleException;

    void change() throws DeviceTroubleException;

    LoginAnswer askForLogin(String user, String password, String server)
            throws DeviceTroubleException;

    void renewSecrets();

    void verifyLogin() throws DeviceTroubleException;

    void keep() throws DeviceTroubleException;

    void save() throws DeviceTroubleException;

    void takeBack(WayBack way) throws DeviceTroubleException;

    @Override
    void close();

    /** Returns this conversation as a visit whose methods run on other threads. */
    default DeviceVisit on(Executor threads) {
        Conversation inner = this;
        return new DeviceVisit() {
            @Override
            public CompletableFuture<Reading> read(Moment moment) {
                return run(threads, () -> inner.read(moment));
            }

            @Override
            public CompletableFuture<Void> keepEarlier() {
                return run(
                        threads,
                        () -> {
                            inner.keepEarlier();
                            return null;
                        });
            }

            @Override
            public CompletableFuture<Void> change() {
                return run(
                        threads,
                        () -> {
                            inner.change();
                            return null;
                        });
            }

            @Override
            public CompletableFuture<LoginAnswer> askForLogin(
                    String user, String password, String server) {
                return run(threads, () -> inner.askForLogin(user, password, server));
            }

            @Override
            public void renewSecrets() {
                inner.renewSecrets();
            }

            @Override
            public CompletableFuture<Void> verifyLogin() {
                return run(
                        threads,
                        () -> {
                            inner.verifyLogin();
                            return null;
                        });
            }

            @Override
            public CompletableFuture<Void> keep() {
                return run(
                        threads,
                        () -> {
                            inner.keep();
                            return null;
                        });
            }

            @Override
            public CompletableFuture<Void> save() {
                return run(
                        threads,
                        () -> {
                            inner.save();
                            return null;
                        });
            }

            @Override
            public CompletableFuture<Void> takeBack(WayBack way) {
                return run(
                        threads,
                        () -> {
                            inner.takeBack(way);
                            return null;
                        });
            }

            @Override
            public void close() {
                inner.close();
            }
        };
    }

    /** Runs something that blocks on another thread. */
    static <T> CompletableFuture<T> run(Executor threads, Callable<T> work) {
        CompletableFuture<T> done = new CompletableFuture<>();
        threads.execute(
                () -> {
                    try {
                        done.complete(work.call());
                    } catch (Exception e) {
                        done.completeExceptionally(e);
                    }
                });
        return done;
    }
}
