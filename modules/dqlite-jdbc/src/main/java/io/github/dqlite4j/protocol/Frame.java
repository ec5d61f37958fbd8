package io.github.dqlite4j.protocol;

/**
 * A received message: a part of a buffer that is only valid until the next message is
 * read.
 *
 * @param type the type of the message
 * @param schema the version of the message's format
 * @param buffer the buffer that contains the body; not copied
 * @param offset the position of the body
 * @param length the length of the body in bytes
 */
public record Frame(int type, int schema, byte[] buffer, int offset, int length) {

}
