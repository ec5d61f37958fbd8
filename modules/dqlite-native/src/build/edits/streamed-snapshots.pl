# A leader sends its snapshot in pieces, which another thread reads. The follower gets the same bytes.
#
# Before, the leader held a whole copy of the data in memory for each follower that needed the snapshot.
needs 'shortages';
needs 'vote-links';
include 'src/raft/uv.h', 'hooks/snapshots/background_stream.h';
change 'src/raft/uv.h', qr/(?=\tqueue snapshot_get_reqs;)/, "\tstruct background_stream *offered_snapshot; /* during the callback of snapshot_get */\n";

# Getting a snapshot only opens it.
my $file = 'src/raft/uv_snapshot.c';
change $file, qr/^static int uvSnapshotLoadData\([^{]*\K(?=char \*errmsg)/m, "struct background_stream **stream,\n\t\t\t      ";
change $file, qr/uvSnapshotLoadData\(uv, meta, snapshot, \K/, 'NULL, ';
change $file, qr/^struct uvSnapshotGet\n\{\n\K/m, "\tstruct background_stream *stream;\n";
change $file, qr/\tget->req = req;\n\K/, "\tget->stream = NULL;\n";
change $file, qr/\t\trv = UvSnapshotLoad\(uv, &snapshots[^;]*;\n/, <<'C';
		struct uvSnapshotInfo *newest = &snapshots[n_snapshots - 1];
		rv = uvSnapshotLoadMeta(uv->dir, newest, get->snapshot, get->errmsg);
		if (rv == 0) {
			rv = uvSnapshotLoadData(uv, newest, get->snapshot, &get->stream, get->errmsg);
			if (rv != 0) {
				configurationClose(&get->snapshot->configuration);
			}
		}
C
change $file, qr/\tRaftHeapFree\(get\);\n\treq->cb\(req, snapshot, req_status\);\n/, <<'C';
	uv->offered_snapshot = get->stream;
	RaftHeapFree(get);
	req->cb(req, snapshot, req_status);
	background_stream_close(uv->offered_snapshot);
	uv->offered_snapshot = NULL;
C

# Sending it
$file = 'src/raft/uv_send.c';
change $file, qr/(?=\tbool closing; )/, "\tbool is_streaming;              /* In the middle of a snapshot */\n\tstruct uvSend *fetching;        /* While its next piece is read */\n";
change $file, qr/\tc->closing = false;\n\K/, "\tc->is_streaming = false;\n\tc->fetching = NULL;\n";
change $file, qr/(?=\tRaftHeapFree\(c->old_stream\);)/, "\tstreamed_send_cancel(c);\n";
change $file, qr/(?=\tuv_write_t write; )/, "\tstruct background_stream *snapshot; /* Follows the buffers, or NULL */\n";
change $file, qr/\tsend->req = req;\n\K/, "\tsend->snapshot = NULL;\n";
change $file, qr/(?=\tif \(s->bufs != NULL\))/, "\tbackground_stream_close(s->snapshot);\n";
change $file, qr/(?=^static void uvClientDisconnectCloseCb)/m, qq(#include "dqlite4j/hooks/snapshots/streamed_send_impl.h"\n\n);
change $file, qr/(?=\t\/\* Get a client object connected)/, "\tstreamed_send_adopt(uv, send, message);\n\n";
change $file, qr/uvSendWriteCb\(struct uv_write_s \*write, \Kconst /, '';
change $file, qr/\tint cb_status = 0;\n\K/, "\n\tif (streamed_send_continues(send, &status)) {\n\t\treturn;\n\t}\n";
change $file, qr/queue the request\. \*\/\n\tif \(c->stream == NULL\K/, ' || c->is_streaming';
change $file, qr/perhaps ENOMEM \*\/\n\t\treturn RAFT_IOERR;\n\t\}\n\K/, "\tc->is_streaming = send->snapshot != NULL;\n";
change $file, qr/"send pending messages"\);\n\twhile \(\K/, '!c->is_streaming && ';
1;
