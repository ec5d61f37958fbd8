# The context for writing to a log file is reused for the next file.
#
# Before, a node released it when it closed a file, after each 8 MiB and before each snapshot, and was blocked meanwhile. On each
# node, one commit in 512 took 30 to 40 ms longer.
change 'src/raft/uv_writer.c', qr/(?=\/\* Wrapper around the low-level OS syscall)/, "/* A context that nothing uses, or 0 */\nstatic aio_context_t spare;\n\n";
change 'src/raft/uv_writer.c', qr/rv = uvWriterIoSetup\(w->n_events, &w->ctx, errmsg\);/, <<'END';
w->ctx = __atomic_exchange_n(&spare, 0, __ATOMIC_ACQ_REL);
	if (w->ctx == 0) {
		rv = uvWriterIoSetup(w->n_events, &w->ctx, errmsg);
	}
END
change 'src/raft/uv_writer.c', qr/RaftHeapFree\(w->events\);\n\t\KUvOsIoDestroy\(w->ctx\);(?=\n\n\tif \(w->close_cb)/, <<'END';
w->ctx = __atomic_exchange_n(&spare, w->ctx, __ATOMIC_ACQ_REL);
	if (w->ctx != 0) {
		UvOsIoDestroy(w->ctx);
	}
END
1;
