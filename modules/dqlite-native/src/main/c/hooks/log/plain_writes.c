#include "plain_writes.h"

#include <stdio.h>

#include "large_buffers.h"
#include "src/raft/uv.h"
#include "src/raft/uv_writer.h"
#include "src/server.h"

static void report(struct config *config, const char *cause)
{
	/* Raft's own tests have no node. */
	if (config != NULL) {
		notices_add(&config->notices, NOTICE_INFO,
			    "The dqlite node at %s uses plain synchronous writes, because %s. Commits are just as durable,"
			    " but may be slower.",
			    config->address, cause);
	}
}

void plain_writes_init(struct dqlite_node *node)
{
	struct uv *uv = node->raft_io.impl;
	uv->node_config = &node->config;
	if (!uv->direct_io) {
		report(uv->node_config, "the file system of its data directory has no direct I/O");
	} else if (!uv->async_io) {
		report(uv->node_config, uv->probe_refusal[0] != '\0' ? uv->probe_refusal
								     : "the file system of its data directory has no asynchronous I/O");
	}
}

void plain_writes_describe(char *cause, const char *call, int error)
{
	snprintf(cause, RAFT_ERRMSG_BUF_SIZE, "the system refuses %s (%s)", call,
		 error == UV_EAGAIN ? "fs.aio-max-nr is used up" : uv_strerror(error));
}

void plain_writes_fall_back(struct UvWriter *writer, const char *call, int error)
{
	writer->async = false;
	writer->refused_call = call;
	writer->refusal = error;
}

void plain_writes_follow(struct uv *uv, const struct UvWriter *writer)
{
	if (uv->async_io && writer->refused_call != NULL) {
		char cause[RAFT_ERRMSG_BUF_SIZE];
		plain_writes_describe(cause, writer->refused_call, writer->refusal);
		report(uv->node_config, cause);
		uv->async_io = false;
	}
}

int plain_writes_run(struct UvWriterReq *request)
{
	const uv_buf_t *buffers = (const uv_buf_t *)(uintptr_t)request->iocb.aio_buf;
	off_t offset = request->iocb.aio_offset;
	int status = 0;
	for (size_t i = 0; i < request->iocb.aio_nbytes && status == 0; i++) {
		status = large_buffer_write(request->writer->fd, buffers[i].base, buffers[i].len, offset, request->errmsg);
		offset += (off_t)buffers[i].len;
	}
	return status;
}
