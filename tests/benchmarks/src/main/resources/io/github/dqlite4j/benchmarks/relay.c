/*
 * Forwards TCP connections between ports of the loopback interface, and delays the data.
 *
 * usage: relay MICROSECONDS FROM TO [FROM TO ...]
 *
 * With a delay it stands for a network: data leaves that long after it has arrived, in each direction, and the relay
 * holds back neither data nor acknowledgements for other reasons. With 0 it stands for a port forward: it sends at
 * once, but leaves acknowledgements to the kernel. That delays them, and so stalls a server with Nagle's algorithm.
 *
 * Prints "ready" and runs until its standard input ends. It is in C because Java can't wait for sockets for less than
 * a millisecond, and a second thread for the waiting would take processor time from the servers.
 */
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <errno.h>
#include <netinet/tcp.h>
#include <sched.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/timerfd.h>
#include <time.h>
#include <unistd.h>

#define SECOND 1000000000LL
#define NEVER INT64_MAX
/* A wait up to this long is not interrupted for new data. The kernel notes when that has arrived. */
#define SHORT_WAIT 100000
/* When a receiver whose buffer is full is tried again */
#define RETRY 200000

/* Data on its way. Without bytes, it is the end of the stream. */
struct chunk {
	struct chunk *next;
	int64_t due;
	size_t size;
	size_t sent;
	char bytes[];
};

struct endpoint {
	enum { INPUT, TIMER, LISTENER, STREAM } kind;
	int fd;
	int target;            /* of a listener: the port to connect to */
	struct endpoint *peer; /* of a stream: where its data goes */
	struct chunk *first;
	struct chunk *last;
	struct endpoint *next_waiting;
	bool ended;
};

static int poller;
static int64_t delay;
/* the streams that have chunks */
static struct endpoint *waiting;

static void require(bool condition, const char *what)
{
	if (!condition) {
		fprintf(stderr, "relay: %s: %s\n", what, strerror(errno));
		exit(1);
	}
}

static int64_t nanos(struct timespec time)
{
	return time.tv_sec * SECOND + time.tv_nsec;
}

/* The clock is the one of the kernel's times of arrival. */
static int64_t now(void)
{
	struct timespec time;
	clock_gettime(CLOCK_REALTIME, &time);
	return nanos(time);
}

static void enable(int fd, int level, int option)
{
	int on = 1;
	setsockopt(fd, level, option, &on, sizeof on);
}

static struct sockaddr_in loopback(int port)
{
	return (struct sockaddr_in){
		.sin_family = AF_INET, .sin_port = htons((uint16_t)port), .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
}

static struct endpoint *watch(int kind, int fd)
{
	struct endpoint *endpoint = calloc(1, sizeof *endpoint);
	require(endpoint != NULL, "allocate memory");
	endpoint->kind = kind;
	endpoint->fd = fd;
	struct epoll_event event = {.events = EPOLLIN | (kind == TIMER ? EPOLLET : 0), .data.ptr = endpoint};
	require(epoll_ctl(poller, EPOLL_CTL_ADD, fd, &event) == 0, "watch a descriptor");
	if (kind == STREAM) {
		enable(fd, IPPROTO_TCP, TCP_NODELAY);
	}
	if (kind == STREAM && delay > 0) {
		enable(fd, SOL_SOCKET, SO_TIMESTAMPNS);
	}
	return endpoint;
}

static void listen_on(int port, int target)
{
	int fd = socket(AF_INET, SOCK_STREAM, 0);
	struct sockaddr_in address = loopback(port);
	enable(fd, SOL_SOCKET, SO_REUSEADDR);
	require(bind(fd, (struct sockaddr *)&address, sizeof address) == 0 && listen(fd, 128) == 0, "listen");
	watch(LISTENER, fd)->target = target;
}

static void connect_client(struct endpoint *listener)
{
	int client = accept(listener->fd, NULL, NULL);
	int server = socket(AF_INET, SOCK_STREAM, 0);
	require(client >= 0 && server >= 0, "accept a connection");
	struct sockaddr_in address = loopback(listener->target);
	if (connect(server, (struct sockaddr *)&address, sizeof address) != 0) {
		close(client);
		close(server);
		return;
	}
	struct endpoint *stream = watch(STREAM, client);
	stream->peer = watch(STREAM, server);
	stream->peer->peer = stream;
}

static void receive(struct endpoint *stream)
{
	static char buffer[256 * 1024];
	_Alignas(struct cmsghdr) char control[CMSG_SPACE(sizeof(struct timespec))];
	struct iovec vector = {buffer, sizeof buffer};
	struct msghdr message = {
		.msg_iov = &vector, .msg_iovlen = 1, .msg_control = control, .msg_controllen = sizeof control};
	ssize_t count = recvmsg(stream->fd, &message, MSG_DONTWAIT);
	if (count < 0 && errno == EAGAIN) {
		return;
	}
	size_t size = count > 0 ? (size_t)count : 0;
	struct chunk *chunk = malloc(sizeof *chunk + size);
	require(chunk != NULL, "allocate memory");
	struct cmsghdr *arrival = size > 0 ? CMSG_FIRSTHDR(&message) : NULL;
	*chunk = (struct chunk){
		.due = (arrival != NULL ? nanos(*(struct timespec *)CMSG_DATA(arrival)) : now()) + delay, .size = size};
	memcpy(chunk->bytes, buffer, size);
	if (size == 0) {
		epoll_ctl(poller, EPOLL_CTL_DEL, stream->fd, NULL);
	} else if (delay > 0) {
		enable(stream->fd, IPPROTO_TCP, TCP_QUICKACK);
	}
	if (stream->first == NULL) {
		stream->first = chunk;
		stream->next_waiting = waiting;
		waiting = stream;
	} else {
		stream->last->next = chunk;
	}
	stream->last = chunk;
}

/* Sends the chunks of a stream that are due. Those for a receiver that has gone are dropped. */
static void send_due(struct endpoint *stream)
{
	while (stream->first != NULL && stream->first->due <= now()) {
		struct chunk *chunk = stream->first;
		if (chunk->size == 0) {
			shutdown(stream->peer->fd, SHUT_WR);
			stream->ended = true;
		} else {
			ssize_t count = send(stream->peer->fd, chunk->bytes + chunk->sent, chunk->size - chunk->sent,
					     MSG_DONTWAIT | MSG_NOSIGNAL);
			chunk->sent += count > 0 ? (size_t)count : 0;
			if (chunk->sent < chunk->size && (count >= 0 || errno == EAGAIN)) {
				chunk->due = now() + RETRY;
				return;
			}
		}
		stream->first = chunk->next;
		free(chunk);
	}
}

/* Returns when the next chunk is due. */
static int64_t send_all_due(void)
{
	int64_t next = NEVER;
	for (struct endpoint **link = &waiting; *link != NULL;) {
		struct endpoint *stream = *link;
		send_due(stream);
		if (stream->first != NULL) {
			next = stream->first->due < next ? stream->first->due : next;
			link = &stream->next_waiting;
			continue;
		}
		*link = stream->next_waiting;
		if (stream->ended && stream->peer->ended) {
			close(stream->fd);
			close(stream->peer->fd);
			free(stream->peer);
			free(stream);
		}
	}
	return next;
}

/* Waits for events, at most until the given time. */
static int await(int timer, int64_t due, struct epoll_event *events, int most)
{
	static int64_t armed;
	struct timespec time = {due / SECOND, due % SECOND};
	if (due - now() <= SHORT_WAIT) {
		clock_nanosleep(CLOCK_REALTIME, TIMER_ABSTIME, &time, NULL);
		send_all_due();
		return epoll_wait(poller, events, most, 0);
	}
	if (due != NEVER && due != armed) {
		timerfd_settime(timer, TFD_TIMER_ABSTIME, &(struct itimerspec){.it_value = time}, NULL);
		armed = due;
	}
	return epoll_wait(poller, events, most, -1);
}

int main(int argc, char **argv)
{
	if (argc < 4 || argc % 2 != 0) {
		fputs("usage: relay MICROSECONDS FROM TO [FROM TO ...]\n", stderr);
		return 2;
	}
	delay = atoll(argv[1]) * 1000;
	if (delay > 0) {
		/* A network does not wait for a processor. Without the right to this priority, delays grow under load. */
		sched_setscheduler(0, SCHED_FIFO, &(struct sched_param){.sched_priority = 1});
		prctl(PR_SET_TIMERSLACK, 1UL);
	}
	poller = epoll_create1(0);
	int timer = watch(TIMER, timerfd_create(CLOCK_REALTIME, 0))->fd;
	watch(INPUT, STDIN_FILENO);
	for (int i = 2; i < argc; i += 2) {
		listen_on(atoi(argv[i]), atoi(argv[i + 1]));
	}
	puts("ready");
	fflush(stdout);
	for (;;) {
		struct epoll_event events[64];
		int count = await(timer, send_all_due(), events, 64);
		for (int i = 0; i < count; i++) {
			struct endpoint *endpoint = events[i].data.ptr;
			if (endpoint->kind == STREAM) {
				receive(endpoint);
			} else if (endpoint->kind == LISTENER) {
				connect_client(endpoint);
			} else if (endpoint->kind == INPUT) {
				return 0;
			}
		}
	}
}
