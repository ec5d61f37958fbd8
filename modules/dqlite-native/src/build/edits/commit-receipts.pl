# A client can find out what became of a commit whose response it has lost.
#
# Before, each commit that was on its way when a leader or a connection was lost stayed in doubt.
needs 'readers';
needs 'shared-commit';
needs 'late-snapshots';
change 'src/protocol.h', qr/\tDQLITE_REQUEST_READER,\n\K/, "\tDQLITE_REQUEST_SESSION = 108,\n\tDQLITE_REQUEST_FENCE,\n\tDQLITE_REQUEST_OUTCOME,\n";
change 'src/request.h', qr/(?=#define REQUEST__TYPES\()/, <<'C';
#define REQUEST_SESSION(X, ...) X(uint64, session, ##__VA_ARGS__)
#define REQUEST_FENCE(X, ...) X(uint64, session, ##__VA_ARGS__)
#define REQUEST_OUTCOME(X, ...) \
	X(uint64, session, ##__VA_ARGS__) X(uint64, term, ##__VA_ARGS__) X(uint64, cluster, ##__VA_ARGS__) X(uint64, after, ##__VA_ARGS__)
C
change 'src/request.h', qr/(?=\tX\(weight, WEIGHT, )/, join '', map { "\tX($_, \U$_\E, __VA_ARGS__) \\\n" } qw(session fence outcome);

# Responses tell the applied index.
change 'src/conn.c', qr/\tc->response\.extra = 0;\n/, '';
change 'src/conn.c', qr/(?=\tn = buffer__offset\(&c->write\) - )/, "\tc->response.extra = commit_outcome_append_index(&c->gateway, req);\n";

# An entry is allocated with room for its receipts, because a large one must not be copied. shared_commit.c fills its own.
change 'src/command.h', qr/\tvoid +\*\*pages;\n\K/, "\tsize_t     receipts_size; /* only for encoding */\n";
change 'src/command.c', qr/\/\* Page data \*\/\n\treturn s\K/, ' + frames->receipts_size';
change 'src/leader.c', qr/\t\t\t\.pages = transaction->pages,\n\K/, "\t\t\t.receipts_size = receipt_size(req),\n";
change 'src/leader.c', qr/(?=\trv = raft_apply\(leader->raft, )/, "\treceipt_encode_before(req, (char *)buf.base + buf.len);\n";

# Every node keeps them.
include 'src/config.h', 'hooks/commits/receipts.h';
change 'src/config.h', qr/(?=\tstruct logger logger; )/, "\tstruct receipts receipts;\n";
change 'src/config.c', qr/(?=\tsqlite3_free\(c->address\);)/, "\treceipts_close(&c->receipts);\n";
change 'src/server.c', qr/(?=\trv = raft_init\(&d->raft, )/, "\td->config.receipts.raft = &d->raft;\n";
change 'src/fsm.c', qr/\t\t\trc = apply_frames\(f, command\);\n\K/, <<'C';
			if (rc == 0) {
				receipts_apply(&f->registry->config->receipts, buf);
			}
C
1;
