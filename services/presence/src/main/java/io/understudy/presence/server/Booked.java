package io.understudy.presence.server;

import io.understudy.presence.home.GroupHomes;
import io.understudy.presence.store.ServerBook;

/** The database's word to a presence server, as it was read last. */
record Booked(GroupHomes group, ServerBook.Wishes wishes) {}
