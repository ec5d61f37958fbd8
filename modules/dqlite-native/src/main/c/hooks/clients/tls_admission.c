#include "tls_admission.h"

#include <errno.h>
#include <pthread.h>
#include <string.h>
#include <unistd.h>

#include "base/spare_descriptors.h"
#include "hooks/statements/statement_text.h"
#include "reader.h"
#include "src/conn.h"
#include "src/server.h"
#include "src/utils.h"

static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;

int dqlite_node_admit(dqlite_node *node, int descriptor, int64_t id, struct tls_cipher *cipher, const char *reader)
{
	struct admitted_client client = { .descriptor = descriptor };
	if (reader != NULL) {
		text_as_line(client.reader, sizeof client.reader, reader);
		if (client.reader[0] == '\0') {
			return EINVAL;
		}
	}
	struct tls_admission *admission = &node->tls_admission;
	pthread_mutex_lock(&mutex);
	const bool has_room = admission->count < sizeof admission->waiting / sizeof client;
	const int error = has_room ? dqlite_tls_attach(descriptor, id, cipher) : EAGAIN;
	if (error == 0) {
		admission->waiting[admission->count++] = client;
		uv_async_send(&admission->signal);
	}
	pthread_mutex_unlock(&mutex);
	return error;
}

static bool take_next(struct tls_admission *admission, struct admitted_client *client)
{
	pthread_mutex_lock(&mutex);
	const bool exists = admission->count > 0;
	if (exists) {
		*client = admission->waiting[0];
		memmove(admission->waiting, admission->waiting + 1, --admission->count * sizeof *client);
	}
	pthread_mutex_unlock(&mutex);
	return exists;
}

static void serve_waiting(uv_async_t *signal)
{
	struct dqlite_node *node = CONTAINER_OF(signal, struct dqlite_node, tls_admission.signal);
	struct admitted_client client;
	while (take_next(&node->tls_admission, &client)) {
		uv_stream_t *stream;
		if (!node->running || !spare_descriptors_refill() || transport__stream(&node->loop, client.descriptor, &stream) != 0) {
			tls_link_end(client.descriptor);
			close(client.descriptor);
			spare_descriptors_refill();
			continue;
		}
		/* Its first request is read in a later round of the loop. */
		struct conn *c = node_serve(node, stream);
		if (c != NULL && client.reader[0] != '\0') {
			reader_restrict(&c->gateway, client.reader);
		}
	}
}

void tls_admission_start(dqlite_node *node)
{
	node->tls_admission.count = 0;
	uv_async_init(&node->loop, &node->tls_admission.signal, serve_waiting);
}

void tls_admission_close(dqlite_node *node)
{
	serve_waiting(&node->tls_admission.signal);
	uv_close((uv_handle_t *)&node->tls_admission.signal, NULL);
}
