package io.github.dqlite4j.chaos.check;

/**
 * What a statement has shown its client about a message of an outbox. That is a promise,
 * however its transaction ends.
 *
 * @param client the client
 * @param answer the row, count or violation that it got
 * @param message the message
 * @param isGone whether the answer says that the message was taken. If not, it says that
 * the message was inserted
 * @param lastWorker the number of the last worker that had begun when the answer came
 */
public record Sighting(String client, String answer, long message, boolean isGone, long lastWorker) {

}
