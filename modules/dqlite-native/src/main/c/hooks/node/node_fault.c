#include "node_fault.h"

#include <errno.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "src/raft/convert.h"
#include "src/raft/uv.h"
#include "src/server.h"
#include "storage/page_file.h"

__attribute__((format(printf, 2, 3))) static void record(struct config *config, const char *format, ...)
{
	struct node_fault *fault = &config->fault;
	pthread_mutex_lock(&fault->mutex);
	if (!fault->exists) {
		va_list arguments;
		va_start(arguments, format);
		vsnprintf(fault->cause, sizeof fault->cause, format, arguments);
		va_end(arguments);
		fault->exists = true;
		notices_add(&config->notices, NOTICE_ERROR, "The dqlite node at %s has stopped replicating, because %s.",
			    config->address, fault->cause);
	}
	pthread_mutex_unlock(&fault->mutex);
}

void node_fault_of_disk(struct uv *uv, const char *step, const char *error)
{
	if (uv->node_config != NULL) {
		record(uv->node_config, "it could not %s (%s)", step, error[0] != '\0' ? error : "an error of the disk");
	}
}

void dqlite_node_report_fault(dqlite_node *node, const char *cause)
{
	record(&node->config, "%s", cause);
}

bool node_fault_exists(const struct uv *uv)
{
	return uv->node_config != NULL && uv->node_config->fault.exists;
}

bool node_fault_stops_raft(struct uv *uv)
{
	if (!node_fault_exists(uv)) {
		return false;
	}
	struct raft *raft = uv->io->data;
	if (raft->state != RAFT_UNAVAILABLE) {
		convertToUnavailable(raft);
	}
	return true;
}

/* The name of a file that is open stays in the cache of the system, so this does not wait for the disk. */
bool node_fault_require_name(struct uv *uv, const char *name, int fd)
{
	char path[UV__PATH_SZ];
	struct stat named;
	struct stat opened;
	if (UvOsJoin(uv->dir, name, path) != 0 || stat(path, &named) != 0 || fstat(fd, &opened) != 0) {
		record(uv->node_config, "it no longer finds its file %s (%s)", name, strerror(errno));
	} else if (named.st_dev != opened.st_dev || named.st_ino != opened.st_ino) {
		record(uv->node_config, "its file %s was replaced", name);
	}
	return !node_fault_exists(uv);
}

void node_fault_after_write(struct uv *uv, int status, unsigned long long counter, int fd)
{
	/* Stopping cancels a write. */
	if (uv->node_config == NULL || status == RAFT_CANCELED) {
		return;
	}
	if (status != 0) {
		node_fault_of_disk(uv, "write entries of its log", uv->io->errmsg);
	} else {
		char name[UV__FILENAME_LEN];
		snprintf(name, sizeof name, UV__OPEN_TEMPLATE, counter);
		node_fault_require_name(uv, name, fd);
	}
	node_fault_stops_raft(uv);
}

void node_fault_watch(dqlite_node *node)
{
	struct uv *uv = node->raft_io.impl;
	struct raft *raft = &node->raft;
	if (raft->state == RAFT_UNAVAILABLE) {
		record(&node->config, "it could not store or apply something after entry %" PRIu64 " of its log (%s)",
		       (uint64_t)raft->last_applied, raft->errmsg[0] != '\0' ? raft->errmsg : "the engine does not say why");
	} else {
		node_fault_require_name(uv, LOG_PROGRESS_NAME, uv->progress.fd);
		node_fault_require_name(uv, PAGE_FILE_NAME, node->config.snapshots.file->fd);
		node_fault_stops_raft(uv);
	}
}

static void copy(struct node_fault *fault, char *target, size_t size, const char *source)
{
	pthread_mutex_lock(&fault->mutex);
	snprintf(target, size, "%s", source);
	pthread_mutex_unlock(&fault->mutex);
}

void node_fault_set_warning(struct node_fault *fault, const char *text)
{
	copy(fault, fault->warning, sizeof fault->warning, text);
}

void node_fault_set_damage(struct node_fault *fault, const char *text)
{
	copy(fault, fault->damage, sizeof fault->damage, text);
}

void dqlite_node_fault(dqlite_node *node, char *text, size_t size)
{
	copy(&node->config.fault, text, size, node->config.fault.cause);
}

void dqlite_node_warning(dqlite_node *node, char *text, size_t size)
{
	copy(&node->config.fault, text, size, node->config.fault.damage);
	if (text[0] == '\0') {
		copy(&node->config.fault, text, size, node->config.fault.warning);
	}
}
