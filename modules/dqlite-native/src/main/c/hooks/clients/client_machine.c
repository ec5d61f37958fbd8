#include "client_machine.h"

#include <arpa/inet.h>
#include <dirent.h>
#include <netinet/tcp.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/un.h>

#include "src/conn.h"
#include "src/server.h"
#include "src/utils.h"

enum {
	/* Linux sends no probe after a shorter silence. */
	FIRST_QUESTION_MILLISECONDS = 1000,
	QUESTIONS = 4,
	/* Of the packets that were really sent, as the system counts them */
	UNANSWERED_PACKETS = 3,
	/* Clients that get on quickly are not worth a search for their socket. */
	SEARCH_AFTER_MILLISECONDS = 200,
	KEEPALIVE_PROBES = 4,
	/* The most that Linux takes */
	MOST_PROBES = 127,
	LONGEST_INTERVAL_SECONDS = 32767,
};

static unsigned port_of(const struct sockaddr_storage *address)
{
	return ntohs(address->ss_family == AF_INET6 ? ((const struct sockaddr_in6 *)address)->sin6_port
						    : ((const struct sockaddr_in *)address)->sin_port);
}

/* An address of IPv4 has the same text on a socket of IPv6. */
static void write_address(char text[CLIENT_ADDRESS_SIZE], int family, const void *host, unsigned port)
{
	const bool is_mapped = family == AF_INET6 && IN6_IS_ADDR_V4MAPPED((const struct in6_addr *)host);
	const bool is_v6 = family == AF_INET6 && !is_mapped;
	char name[INET6_ADDRSTRLEN] = "";
	inet_ntop(is_v6 ? AF_INET6 : AF_INET, (const char *)host + (is_mapped ? 12 : 0), name, sizeof name);
	snprintf(text, CLIENT_ADDRESS_SIZE, is_v6 ? "[%s]:%u" : "%s:%u", name, port);
}

/* Returns false unless the descriptor is a connected socket of IP. */
static bool read_ends(int descriptor, char peer_text[CLIENT_ADDRESS_SIZE], unsigned *local_port)
{
	struct sockaddr_storage peer;
	struct sockaddr_storage local;
	if (getpeername(descriptor, (struct sockaddr *)&peer, &(socklen_t){ sizeof peer }) != 0 ||
	    (peer.ss_family != AF_INET && peer.ss_family != AF_INET6) ||
	    getsockname(descriptor, (struct sockaddr *)&local, &(socklen_t){ sizeof local }) != 0) {
		return false;
	}
	const void *host = peer.ss_family == AF_INET6 ? (void *)&((struct sockaddr_in6 *)&peer)->sin6_addr
						      : (void *)&((struct sockaddr_in *)&peer)->sin_addr;
	write_address(peer_text, peer.ss_family, host, port_of(&peer));
	*local_port = port_of(&local);
	return true;
}

/* With TLS, the JVM has the socket of the client. It names its local socket "client LOCAL-PORT HOST PORT ...". */
static bool read_name(int descriptor, char peer_text[CLIENT_ADDRESS_SIZE], unsigned *local_port)
{
	struct sockaddr_un peer = { 0 };
	char name[INET6_ADDRSTRLEN];
	unsigned port;
	struct in6_addr host;
	if (getpeername(descriptor, (struct sockaddr *)&peer, &(socklen_t){ sizeof peer - 1 }) != 0 ||
	    sscanf(peer.sun_path + 1, "client %5u %45s %5u", local_port, name, &port) != 3) {
		return false;
	}
	const int family = strchr(name, ':') != NULL ? AF_INET6 : AF_INET;
	if (inet_pton(family, name, &host) != 1) {
		return false;
	}
	write_address(peer_text, family, &host, port);
	return true;
}

static void keep_alive(int descriptor, int idle, int interval, int probes)
{
	setsockopt(descriptor, IPPROTO_TCP, TCP_KEEPINTVL, &interval, sizeof interval);
	setsockopt(descriptor, IPPROTO_TCP, TCP_KEEPCNT, &probes, sizeof probes);
	setsockopt(descriptor, SOL_SOCKET, SO_KEEPALIVE, &(int){ 1 }, sizeof(int));
	setsockopt(descriptor, IPPROTO_TCP, TCP_KEEPIDLE, &idle, sizeof idle);
}

static int interval_of(int seconds)
{
	return seconds >= 6 ? seconds / 6 : 1;
}

void client_machine_connected(struct conn *c)
{
	struct client *client = &c->gateway.client;
	struct client_machine *machine = &client->machine;
	const uint64_t limit = c->gateway.config->limits.keepalive;
	if (uv_fileno((const uv_handle_t *)c->transport.stream, &machine->descriptor) != 0) {
		return;
	}
	if (c->transport.stream->type != UV_TCP) {
		const bool is_named = read_name(machine->descriptor, client->address, &machine->local_port);
		machine->socket = is_named ? SOCKET_TO_BE_FOUND : SOCKET_NONE;
		return;
	}
	machine->socket = SOCKET_OWN;
	read_ends(machine->descriptor, client->address, &machine->local_port);
	if (limit > 0) {
		/* After a third of the time in silence, the system sends its probes. It counts in seconds. */
		const int seconds = (int)(limit / 1000);
		const int probing = KEEPALIVE_PROBES * interval_of(seconds);
		keep_alive(machine->descriptor, seconds > probing ? seconds - probing : 1, interval_of(seconds), KEEPALIVE_PROBES);
	}
}

/*
 * Setting an idle time that has passed makes Linux send a probe at once. The system must not close the connection for these
 * probes, but only when keepalive is over.
 */
static void ask(int descriptor, uint64_t keepalive)
{
	const int seconds = (int)(keepalive / 1000);
	if (keepalive == 0) {
		keep_alive(descriptor, 1, LONGEST_INTERVAL_SECONDS, MOST_PROBES);
	} else {
		keep_alive(descriptor, 1, interval_of(seconds), QUESTIONS + seconds / interval_of(seconds));
	}
}

static bool has_ends(const struct client *client, const char *peer, unsigned local_port)
{
	return client->machine.local_port == local_port && strcmp(client->address, peer) == 0;
}

/* Java does not tell the descriptor of a socket. One search among those of the process serves all clients. */
static void find_sockets(struct dqlite_node *node)
{
	DIR *descriptors = opendir("/proc/self/fd");
	if (descriptors == NULL) {
		return;
	}
	queue *item;
	for (const struct dirent *entry = readdir(descriptors); entry != NULL; entry = readdir(descriptors)) {
		const int descriptor = atoi(entry->d_name);
		char peer[CLIENT_ADDRESS_SIZE];
		unsigned local_port;
		if (!read_ends(descriptor, peer, &local_port)) {
			continue;
		}
		QUEUE_FOREACH(item, &node->conns)
		{
			struct client *client = &QUEUE_DATA(item, struct conn, queue)->gateway.client;
			if (client->machine.socket == SOCKET_TO_BE_FOUND && has_ends(client, peer, local_port)) {
				client->machine.socket = SOCKET_OF_JVM;
				client->machine.descriptor = descriptor;
			}
		}
	}
	closedir(descriptors);
	QUEUE_FOREACH(item, &node->conns)
	{
		struct client_machine *machine = &QUEUE_DATA(item, struct conn, queue)->gateway.client.machine;
		machine->socket = machine->socket == SOCKET_TO_BE_FOUND ? SOCKET_NONE : machine->socket;
	}
}

/* The JVM may close its socket at any time, and the number may then mean another one. */
static bool read_state(struct gateway *g, uint64_t now, struct tcp_info *state)
{
	const struct client_machine *machine = &g->client.machine;
	if (machine->socket == SOCKET_TO_BE_FOUND && now - g->client.active_at >= SEARCH_AFTER_MILLISECONDS) {
		find_sockets(node_of(g));
	}
	if (machine->socket == SOCKET_NONE || machine->socket == SOCKET_TO_BE_FOUND ||
	    getsockopt(machine->descriptor, IPPROTO_TCP, TCP_INFO, state, &(socklen_t){ sizeof *state }) != 0) {
		return false;
	}
	char peer[CLIENT_ADDRESS_SIZE];
	unsigned local_port;
	return machine->socket == SOCKET_OWN ||
	       (read_ends(machine->descriptor, peer, &local_port) && has_ends(&g->client, peer, local_port));
}

static uint64_t silence_of(const struct tcp_info *state)
{
	return state->tcpi_last_ack_recv < state->tcpi_last_data_recv ? state->tcpi_last_ack_recv : state->tcpi_last_data_recv;
}

/*
 * While a response is on its way, the system repeats that instead of sending probes. Silence alone proves nothing: a client
 * that does not read its result is asked less and less often, and answers each time.
 */
static unsigned unanswered_packets(const struct tcp_info *state)
{
	return (unsigned)state->tcpi_probes + state->tcpi_retransmits + (state->tcpi_unacked > 0);
}

uint64_t client_machine_watch(struct conn *c, uint64_t now)
{
	struct gateway *g = &c->gateway;
	struct client_machine *machine = &g->client.machine;
	const uint64_t limit = g->config->limits.lost_writer_timeout;
	struct tcp_info state = { 0 };
	const uint64_t silence = limit != 0 && client_claims_write_lock(g) && read_state(g, now, &state) ? silence_of(&state) : 0;
	if (silence < FIRST_QUESTION_MILLISECONDS || !client_blocks_writers(g, now > silence ? now - silence : 0)) {
		machine->questions = 0;
		return 0;
	}
	if (silence >= limit && machine->questions >= QUESTIONS && unanswered_packets(&state) >= UNANSWERED_PACKETS) {
		return silence;
	}
	const uint64_t pause = limit > FIRST_QUESTION_MILLISECONDS ? (limit - FIRST_QUESTION_MILLISECONDS) / QUESTIONS : 0;
	if (machine->questions == 0 || now - machine->asked_at >= pause) {
		machine->questions++;
		machine->asked_at = now;
		ask(machine->descriptor, g->config->limits.keepalive);
	}
	return 0;
}
