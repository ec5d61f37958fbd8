#ifndef DQLITE4J_TLS_ADMISSION_H
#define DQLITE4J_TLS_ADMISSION_H

/* Passes the connections that the JVM has admitted after their handshake to the loop, which serves them like those of its listener. */

#include <uv.h>

#include "client.h"
#include "tls_link.h"

struct conn;

struct admitted_client {
	int descriptor;
	char reader[CLIENT_NAME_SIZE];
};

struct tls_admission {
	uv_async_t signal;
	unsigned count;
	struct admitted_client waiting[128]; /* as many as the backlog of a listener */
};

void tls_admission_start(dqlite_node *node);
void tls_admission_close(dqlite_node *node);

/*
 * Gives a socket to a node that runs. `reader` is the name in the client's token, or NULL if it may do everything. Any thread may call
 * this. Returns 0, or an errno if the socket remains the caller's.
 */
DQLITE_API int dqlite_node_admit(dqlite_node *node, int descriptor, int64_t id, struct tls_cipher *cipher, const char *reader);

/* What the engine's listener does with a stream. The edit makes it a function. Returns NULL if it has closed the stream. */
struct conn *node_serve(struct dqlite_node *node, uv_stream_t *stream);

#endif
