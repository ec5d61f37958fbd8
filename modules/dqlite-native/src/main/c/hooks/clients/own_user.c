#include "own_user.h"

#include <endian.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "socket_owner.h"
#include "src/lib/assert.h"
#include "src/protocol.h"
#include "src/server.h"
#include "tls_admission.h"

enum { WORD = 8, MOST_BYTES_BEFORE_PASSWORD = 4096, WARNING_MILLISECONDS = 60000 };

int dqlite_knows_socket_owners(void)
{
	return socket_owners_are_known();
}

int dqlite_node_admit_own_user(dqlite_node *node, const char *refusal, const char *password)
{
	struct own_user *own = &node->config.own_user;
	/* The header, the code, and the text with its NUL in whole words */
	const size_t words = 2 + strlen(refusal) / WORD + 1;
	if (node->running || words * WORD > sizeof own->refusal || (password != NULL && strlen(password) != PASSWORD_SIZE)) {
		return DQLITE_MISUSE;
	}
	*own = (struct own_user){ .rule = password != NULL ? ADMITS_BY_PASSWORD : ADMITS_BY_OWNER,
				  .kernel = -1,
				  .refusal_size = (unsigned)(words * WORD) };
	const uint64_t head[] = { htole64((words - 1) | (uint64_t)DQLITE_RESPONSE_FAILURE << 32), htole64(SQLITE_AUTH) };
	memcpy(own->refusal, head, sizeof head);
	memcpy(own->refusal + sizeof head, refusal, strlen(refusal));
	if (password != NULL) {
		memcpy(own->password, password, PASSWORD_SIZE);
	}
	return 0;
}

static void close_stream(uv_stream_t *stream)
{
	uv_close((uv_handle_t *)stream, (uv_close_cb)raft_free);
}

static void warn(dqlite_node *node, const char *reason)
{
	struct own_user *own = &node->config.own_user;
	if (uv_now(&node->loop) >= own->next_warning_at) {
		notices_add(&node->config.notices, NOTICE_WARNING,
			    "The node has refused a connection %s. Without a secret, it admits only its own user and root. Run the client"
			    " as that user, or give the node and its clients a secret. This is logged at most once a minute.",
			    reason);
		own->next_warning_at = uv_now(&node->loop) + WARNING_MILLISECONDS;
	}
}

/* A new socket has room for it. If its other end is gone, nobody is left to tell. */
static void send_refusal(const struct own_user *own, int descriptor)
{
	(void)send(descriptor, own->refusal, own->refusal_size, MSG_DONTWAIT | MSG_NOSIGNAL);
}

static void close_kernel(struct own_user *own)
{
	if (own->rule == ADMITS_BY_OWNER && own->kernel >= 0) {
		close(own->kernel);
		own->kernel = -1;
	}
}

static int find_user(struct own_user *own, int descriptor, uid_t *user)
{
	if (own->kernel < 0) {
		own->kernel = socket_owner_open();
	}
	const int error = own->kernel < 0 ? errno : socket_owner_of_peer(own->kernel, descriptor, user);
	if (error != 0 && error != ENOTCONN) {
		close_kernel(own);
	}
	return error;
}

static bool admits_by_owner(dqlite_node *node, uv_stream_t *stream, int descriptor)
{
	uid_t user = (uid_t)-1;
	const int error = find_user(&node->config.own_user, descriptor, &user);
	if (error == 0 && (user == 0 || user == geteuid())) {
		return true;
	}
	char reason[128];
	if (error == 0) {
		snprintf(reason, sizeof reason, "of the user %u", (unsigned)user);
	} else {
		snprintf(reason, sizeof reason, "whose user the system has not named (%s)", strerror(error));
	}
	/* That is a probe of the port, or a client that has given up. */
	if (error != ENOTCONN) {
		warn(node, reason);
	}
	/* A refusal makes a client give up, but a shortage of descriptors or memory passes. */
	if (error != EMFILE && error != ENFILE && error != ENOMEM && error != ENOBUFS) {
		send_refusal(&node->config.own_user, descriptor);
	}
	close_stream(stream);
	return false;
}

static uv_stream_t *leave_place(struct unproven_connection *c)
{
	uv_stream_t *stream = c->stream;
	dqlite_assert(stream != NULL && stream->data == c);
	uv_read_stop(stream);
	stream->data = NULL;
	c->stream = NULL;
	return stream;
}

static void give_up(struct unproven_connection *c)
{
	if (c->received > 0) {
		warn(c->node, "that has not sent the password from its data directory");
	}
	close_stream(leave_place(c));
}

/* One byte at a time, so that all that follows the password stays in the socket. */
static void offer_one_byte(uv_handle_t *stream, size_t suggested, uv_buf_t *buffer)
{
	(void)suggested;
	struct unproven_connection *c = stream->data;
	*buffer = uv_buf_init(&c->next_byte, 1);
}

/* Takes the same time wherever they differ. */
static bool is_password(const char *bytes, const char *password)
{
	volatile int difference = 0;
	for (unsigned i = 0; i < PASSWORD_SIZE; i++) {
		difference |= bytes[i] ^ password[i];
	}
	return difference == 0;
}

static void take_byte(uv_stream_t *stream, ssize_t count, const uv_buf_t *buffer)
{
	struct unproven_connection *c = stream->data;
	if (count == 0) {
		return;
	}
	if (count < 0 || c->received == MOST_BYTES_BEFORE_PASSWORD + PASSWORD_SIZE) {
		give_up(c);
		return;
	}
	dqlite_assert(count == 1);
	c->received++;
	memmove(c->last_bytes, c->last_bytes + 1, PASSWORD_SIZE - 1);
	c->last_bytes[PASSWORD_SIZE - 1] = buffer->base[0];
	if (is_password(c->last_bytes, c->node->config.own_user.password) && c->node->running) {
		node_serve(c->node, leave_place(c));
	}
}

static void await_password(dqlite_node *node, uv_stream_t *stream, int descriptor)
{
	struct own_user *own = &node->config.own_user;
	struct unproven_connection *c = &own->unproven[own->next_place++ % MOST_UNPROVEN];
	if (c->stream != NULL) {
		give_up(c);
	}
	*c = (struct unproven_connection){ .node = node, .stream = stream };
	stream->data = c;
	send_refusal(own, descriptor);
	if (uv_read_start(stream, offer_one_byte, take_byte) != 0) {
		give_up(c);
	}
}

bool own_user_admits(dqlite_node *node, uv_stream_t *stream)
{
	const struct own_user *own = &node->config.own_user;
	if (own->rule == ADMITS_EVERYBODY || stream->type != UV_TCP) {
		return true;
	}
	int descriptor = -1;
	uv_fileno((uv_handle_t *)stream, &descriptor);
	dqlite_assert(descriptor >= 0);
	if (own->rule == ADMITS_BY_OWNER) {
		return admits_by_owner(node, stream, descriptor);
	}
	await_password(node, stream, descriptor);
	return false;
}

void own_user_close(dqlite_node *node)
{
	close_kernel(&node->config.own_user);
	for (unsigned i = 0; i < MOST_UNPROVEN; i++) {
		struct unproven_connection *c = &node->config.own_user.unproven[i];
		if (c->stream != NULL) {
			close_stream(leave_place(c));
		}
	}
}
