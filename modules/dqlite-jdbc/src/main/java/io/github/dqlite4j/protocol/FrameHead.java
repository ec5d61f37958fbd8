package io.github.dqlite4j.protocol;

/**
 * The header of a message.
 *
 * @param type its type
 * @param schema the version of its format
 * @param length the length of its body in bytes, at least 8
 */
public record FrameHead(int type, int schema, long length) {

}
