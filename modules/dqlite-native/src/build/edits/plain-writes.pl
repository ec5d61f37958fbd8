# Without Linux's asynchronous I/O (AIO) or direct I/O, a node writes its log with pwrite. hooks/log/plain_writes.h has the rule.
#
# Before, it did not start, or its commits failed.
needs 'kept-contexts';
needs 'pulses';
include "src/$_.c", 'hooks/log/plain_writes.h' for qw(server raft/uv_append raft/uv_fs raft/uv_writer);
change 'src/raft/uv.h', qr/\tbool async_io;.*\n\K/, <<'C';
	char probe_refusal[RAFT_ERRMSG_BUF_SIZE]; /* Why it is not, or empty */
	struct config *node_config;               /* For logging that */
C
change 'src/raft/uv_writer.h', qr/\tbool async; .*\n\K/, <<'C';
	const char *refused_call; /* What has switched it off, or NULL */
	int refusal;              /* The error of that call */
C

# At the start. A probe that is refused succeeds, and leaves the cause in the error message.
change 'src/raft/uv_fs.c', qr/\tstruct statfs fs_info; \/\* To check the file system type.*\n/, '';
change 'src/raft/uv_fs.c', qr/rv = UvOsSetDirectIo\(fd\);\n\tif \(rv != 0\) \{\n\K.*?(?=^\t\})/ms, "\t\t*size = 0;\n\t\treturn 0;\n";
change 'src/raft/uv_fs.c', qr/UvOsErrMsg\(errmsg, "$_", rv\);.*?return RAFT_IOERR;/s,
	"plain_writes_describe(errmsg, \"$_\", rv);\n\t\t*ok = false;\n\t\treturn 0;" for qw(io_setup io_submit);
change 'src/raft/uv_fs.c', qr/(?=\t\/\* Allocate the write buffer \*\/)/, <<'C';
	rv = UvOsIoGetevents(ctx, 0, 1, &(struct io_event){ 0 }, &(struct timespec){ 0 });
	if (rv < 0) {
		UvOsIoDestroy(ctx);
		plain_writes_describe(errmsg, "io_getevents", rv);
		*ok = false;
		return 0;
	}

C
change 'src/raft/uv.c', qr/(?=\tuv->direct_io = direct_io != 0;)/, "\tstrcpy(uv->probe_refusal, io->errmsg);\n\tio->errmsg[0] = '\\0';\n";
change 'src/server.c', qr/(?=\t\/\* TODO: expose these values through some API)/, "\tplain_writes_init(d);\n";

# Later
my $writer = 'src/raft/uv_writer.c';
change $writer, qr/UvOsErrMsg\(errmsg, "fcntl", rv\);.*?goto err;/s, 'plain_writes_fall_back(w, "O_DIRECT", rv);';
change $writer, qr/uvWriterIoSetup\(w->n_events, &w->ctx, errmsg\);.*?goto err;/s,
	"UvOsIoSetup(w->n_events, &w->ctx);\n\tif (rv != 0) {\n\t\tplain_writes_fall_back(w, \"io_setup\", rv);";
change $writer, qr/UvOsIoDestroy\(w->ctx\);\n\Kerr:\n/, '';
change $writer, qr/dqlite_assert\(w->ctx != 0\K/, ' || !w->async';
change $writer, qr/\/\* Unexpected error \*\/.*?goto err;/s, 'plain_writes_fall_back(w, "io_submit", rv);';
change 'src/raft/uv_append.c', qr/\t+ +uvAliveSegmentWriteCb\);\n\K/, "\tplain_writes_follow(s->uv, &s->writer);\n";

# The thread pool needs no AIO, since it may block.
change $writer, qr/\/\* Wrapper around the low-level OS syscall.*?(?=\n\/\* Callback run after writeWorkCb)/s, <<'C';
static void uvWriterWorkCb(uv_work_t *work)
{
	struct UvWriterReq *req = work->data;
	req->status = plain_writes_run(req);
}
C
1;
