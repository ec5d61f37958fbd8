#include "tls_link.h"

#include <errno.h>
#include <pthread.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

enum {
	HEADER = 5,
	LARGEST_RECORD = HEADER + (1 << 14) + 2048,
	/* The loop encrypts no more before it attends to something else. */
	LARGEST_WRITE = 64 * 1024,
	/* for what the records add, even if the peer has asked for the shortest ones */
	MARGIN = 16 * 1024,
	LAST_RECORDS = 4,
};

struct tls_link {
	int descriptor;
	int64_t id;
	struct tls_cipher *cipher;
	bool has_received;

	/* `in` has either the beginning of a record, which has left the socket, or the content of one, which has not. */
	size_t begun;
	size_t in_socket;
	size_t read;
	size_t content;

	size_t sent;
	size_t encrypted;

	uint8_t in[LARGEST_RECORD];
	uint8_t out[LARGEST_WRITE + MARGIN];
};

/* The links of the process, by their descriptors */
static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static struct tls_link **links;
static int places;

static struct tls_link *listed(int descriptor)
{
	return descriptor >= 0 && descriptor < places ? links[descriptor] : NULL;
}

static struct tls_link *link_of(int descriptor)
{
	pthread_mutex_lock(&mutex);
	struct tls_link *link = listed(descriptor);
	pthread_mutex_unlock(&mutex);
	return link;
}

static bool make_place(int descriptor)
{
	if (descriptor < places) {
		return true;
	}
	const int more = descriptor + 256;
	struct tls_link **grown = realloc(links, (size_t)more * sizeof *links);
	if (grown != NULL) {
		memset(grown + places, 0, (size_t)(more - places) * sizeof *links);
		links = grown;
		places = more;
	}
	return grown != NULL;
}

int dqlite_tls_attach(int descriptor, int64_t id, struct tls_cipher *cipher)
{
	if (cipher->capacity < LARGEST_WRITE + MARGIN) {
		return EINVAL;
	}
	/* The buffers take no memory until they are used. */
	struct tls_link *link = malloc(sizeof *link);
	pthread_mutex_lock(&mutex);
	const bool fits = link != NULL && make_place(descriptor);
	if (fits) {
		memset(link, 0, offsetof(struct tls_link, in));
		link->descriptor = descriptor;
		link->id = id;
		link->cipher = cipher;
		links[descriptor] = link;
	} else {
		free(link);
	}
	pthread_mutex_unlock(&mutex);
	return fits ? 0 : ENOMEM;
}

static bool is_listed(int descriptor, int64_t id)
{
	return listed(descriptor) != NULL && listed(descriptor)->id == id;
}

int dqlite_tls_is_open(int descriptor, int64_t id)
{
	pthread_mutex_lock(&mutex);
	const bool is_open = is_listed(descriptor, id);
	pthread_mutex_unlock(&mutex);
	return is_open;
}

void dqlite_tls_hang_up(int descriptor, int64_t id)
{
	pthread_mutex_lock(&mutex);
	if (is_listed(descriptor, id)) {
		shutdown(descriptor, SHUT_RDWR);
	}
	pthread_mutex_unlock(&mutex);
}

static ssize_t fail_with(int error)
{
	errno = error;
	return -1;
}

static size_t smaller(size_t a, size_t b)
{
	return a < b ? a : b;
}

/* Returns the new length. After a failure, neither direction goes on. */
static ssize_t convert(struct tls_link *link, bool encrypts, size_t length)
{
	struct tls_cipher *cipher = link->cipher;
	uint8_t *bytes = encrypts ? link->out : link->in;
	cipher->link = link->id;
	cipher->encrypts = encrypts;
	cipher->length = (int32_t)length;
	cipher->new_length = -1;
	memcpy(cipher->bytes, bytes, length);
	cipher->run();
	if (cipher->new_length < 0 || (size_t)cipher->new_length > (encrypts ? sizeof link->out : sizeof link->in)) {
		shutdown(link->descriptor, SHUT_RDWR);
		return fail_with(EPROTO);
	}
	memcpy(bytes, cipher->bytes, (size_t)cipher->new_length);
	return cipher->new_length;
}

/* Removes bytes from the socket that have been seen there. */
static bool take(struct tls_link *link, uint8_t *target, size_t size)
{
	return recv(link->descriptor, target, size, MSG_DONTWAIT) == (ssize_t)size;
}

/* Decrypts the next record, and returns a positive number, or else what recv would. */
static ssize_t receive(struct tls_link *link)
{
	uint8_t *end = link->in + link->begun;
	const ssize_t seen = recv(link->descriptor, end, sizeof link->in - link->begun, MSG_PEEK | MSG_DONTWAIT);
	if (seen <= 0) {
		return seen;
	}
	const size_t known = link->begun + (size_t)seen;
	const size_t length = HEADER + (known >= HEADER ? (size_t)link->in[3] << 8 | link->in[4] : 0);
	if (length > LARGEST_RECORD) {
		return fail_with(EPROTO);
	}
	if (length > known) {
		link->begun = known;
		return fail_with(take(link, end, (size_t)seen) ? EAGAIN : EPROTO);
	}
	const ssize_t content = convert(link, false, length);
	if (content < 0) {
		return content;
	}
	link->in_socket = length - link->begun;
	link->begun = 0;
	link->read = 0;
	link->content = (size_t)content;
	link->has_received |= content > 0;
	return 1;
}

ssize_t tls_link_read(int descriptor, void *target, size_t size)
{
	struct tls_link *link = link_of(descriptor);
	if (link == NULL) {
		return read(descriptor, target, size);
	}
	const ssize_t received = link->read < link->content ? 1 : receive(link);
	if (received <= 0) {
		return received;
	}
	const size_t count = smaller(size, link->content - link->read);
	memcpy(target, link->in + link->read, count);
	link->read += count;
	if (link->read == link->content && !take(link, link->in, link->in_socket)) {
		return fail_with(EPROTO);
	}
	/* A record that only concerns TLS has no content. */
	return count > 0 ? (ssize_t)count : fail_with(EAGAIN);
}

static size_t gather(uint8_t *target, const struct iovec *parts, int count)
{
	size_t size = 0;
	for (int i = 0; i < count && size < LARGEST_WRITE; i++) {
		const size_t length = smaller(parts[i].iov_len, LARGEST_WRITE - size);
		if (length > 0) {
			memcpy(target + size, parts[i].iov_base, length);
		}
		size += length;
	}
	return size;
}

ssize_t tls_link_write(int descriptor, const struct iovec *parts, int count)
{
	struct tls_link *link = link_of(descriptor);
	if (link == NULL) {
		return writev(descriptor, parts, count);
	}
	while (count > 0 && parts->iov_len == 0) {
		parts++;
		count--;
	}
	if (count == 0) {
		return 0;
	}
	/* While records wait, the caller's first byte is their last. */
	size_t taken = 1;
	if (link->sent == link->encrypted) {
		taken = gather(link->out, parts, count);
		const ssize_t encrypted = convert(link, true, taken);
		if (encrypted < 0) {
			return encrypted;
		}
		link->sent = 0;
		link->encrypted = (size_t)encrypted;
	}
	const ssize_t sent = send(descriptor, link->out + link->sent, link->encrypted - link->sent, MSG_DONTWAIT | MSG_NOSIGNAL);
	if (sent < 0 && errno != EAGAIN && errno != ENOBUFS && errno != EINTR) {
		return sent;
	}
	link->sent += sent > 0 ? (size_t)sent : 0;
	taken -= link->sent < link->encrypted;
	return taken > 0 ? (ssize_t)taken : fail_with(EAGAIN);
}

/* The engine does not read a link on which it sends to another node. The cipher reports it if that node has refused the certificate. */
static void read_last_records(struct tls_link *link)
{
	for (int i = 0; i < LAST_RECORDS && link->encrypted > 0 && !link->has_received; i++) {
		tls_link_read(link->descriptor, &(uint8_t){ 0 }, 1);
	}
}

void tls_link_end(int descriptor)
{
	struct tls_link *link = link_of(descriptor);
	if (link == NULL) {
		return;
	}
	read_last_records(link);
	pthread_mutex_lock(&mutex);
	links[descriptor] = NULL;
	pthread_mutex_unlock(&mutex);
	free(link);
}
