#ifndef DQLITE4J_TLS_LINK_H
#define DQLITE4J_TLS_LINK_H

/*
 * Reads and writes a socket whose TLS handshake the JVM has done. The JVM's cipher turns bytes into records and back, on the thread of
 * the loop. libuv calls these functions for all streams (libuv-edits), and they treat other descriptors as the C library does.
 *
 * No bytes wait here unless the socket shows it, so epoll, FIONREAD and libuv's queue of writes mean what they mean without TLS:
 *
 * - A record stays in the socket until all of its content has been read.
 * - The last byte of a write counts as unwritten until the socket has taken its record. So a caller that has written only a part must go
 *   on with the rest.
 */

#include <stdint.h>
#include <sys/types.h>
#include <sys/uio.h>

#include "include/dqlite.h"

/*
 * The JVM has one for each node (EngineSockets.java). `run` replaces the bytes by their records, or one record by its content. It has
 * no arguments, because JNA takes longer to convert them than the JDK to encrypt a request.
 */
struct tls_cipher {
	void (*run)(void);
	int64_t link;
	int32_t encrypts;
	int32_t length;
	int32_t new_length; /* is left as it is if the link must end, or if JNA can't run the function */
	int32_t capacity;
	uint8_t bytes[];
};

/* The socket must then go to the engine, which ends the link when it closes it. Returns 0 or an errno. */
DQLITE_API int dqlite_tls_attach(int descriptor, int64_t id, struct tls_cipher *cipher);

/* Whether the descriptor still belongs to this link. Any thread may call these two. */
DQLITE_API int dqlite_tls_is_open(int descriptor, int64_t id);
DQLITE_API void dqlite_tls_hang_up(int descriptor, int64_t id);

ssize_t tls_link_read(int descriptor, void *target, size_t size);
ssize_t tls_link_write(int descriptor, const struct iovec *parts, int count);

static inline ssize_t tls_link_write_bytes(int descriptor, const void *bytes, size_t size)
{
	return tls_link_write(descriptor, &(struct iovec){ (void *)bytes, size }, 1);
}

/* Must be called before a descriptor is closed. */
void tls_link_end(int descriptor);

#endif
