package io.understudy.node.notice;

import io.understudy.core.notice.NoticeBook;

/**
 * The word of a node to the others about telling.
 *
 * @param tells whether it tells the destinations
 * @param book what has been told; null: the same as the last time
 */
record TellersWord(boolean tells, NoticeBook book) {}
