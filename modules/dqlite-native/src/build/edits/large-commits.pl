# A transaction may be larger than the memory. Its pages wait in a temporary file, and are committed as many entries.
#
# Before, each node held all of them twice, so a large table could not be indexed or changed.
needs 'generations';
needs 'log-formats';
needs 'paged-snapshots';
needs 'commit-receipts';

# The open transaction
my $file = 'src/vfs.c';
include $file, 'hooks/vfs/spilled_frames.h';
change $file, qr/Number of added frames\. \*\/\n\K/, "\tstruct spilled_frames spill;\n";
change $file, qr/#include "dqlite4j\/hooks\/vfs\/pending_commits_impl\.h"\n\K/, qq(#include "dqlite4j/hooks/vfs/spilled_frames_impl.h"\n);
change $file, qr/(?=^static int vfsWalFileRead\()/m, <<'C';
static int spilled_frames_read(struct vfsWal *wal, unsigned index_in_wal, void *target, int size);
static int spilled_frames_write(struct vfsWalFile *file, uint32_t index, const void *source, int size);

C
change $file, qr/\tframe = vfsWalFrameLookup\(&f->database->wal, index\);\n\K/, <<'C';
	if (frame == NULL && f->database->wal.spill.files.pages != NULL) {
		return spilled_frames_read(&f->database->wal, index, buf, amount);
	}
C
change $file, qr/(?=\tif \(tx_index > f->database->wal\.n_tx\) \{)/, <<'C';
	if (tx_index > f->database->wal.n_tx &&
	    (f->database->wal.spill.files.pages != NULL || tx_index > transaction_size_in_memory(f->vfs->config))) {
		return spilled_frames_write(f, tx_index - f->database->wal.n_tx, buf, amount);
	}
C
change $file, qr/\tif \(w->n_tx == 0\K(?=\) \{\n\t\treturn;)/, ' || spilled_frames_end(f)';
change $file, qr/(?=\tvfsWalTruncate\(w\);\n\tmtx_destroy)/, "\tspill_files_close(w->spill.files);\n";

# Its commit
include 'src/leader.c', 'hooks/commits/large_commit.h';
change 'src/leader.c', qr/(?=\t\t\t\{\n\t\t\t\tstruct vfsTransaction transaction = \{\};)/, <<'C';
			if (large_commit_is_due(req)) {
				sm_move(&req->sm, EXEC_WAITING_APPLY);
				return large_commit_begin(req, exec_tick);
			}
C

# Its parts
change 'src/command.h', qr/COMMAND_COPY = 100\K/, ', COMMAND_PART';
change 'src/command.h', qr/(?=#define COMMAND__TYPES\()/, "#define COMMAND__PART COMMAND__FRAMES\n";
change 'src/command.h', qr/X\(copy, COPY, __VA_ARGS__\)\K/, " \\\n\tX(part, PART, __VA_ARGS__)";
include 'src/config.h', 'hooks/commits/drafts.h';
change 'src/config.h', qr/\tstruct snapshot_store snapshots;\n\K/, "\tstruct draft *drafts;\n\tatomic_bool holds_parts;\n";
change 'src/server.c', qr/(?=\tsnapshot_store_close\()/, "\tdrafts_clear(&d->config.drafts);\n";
change 'src/fsm.c', qr/(?=\t\tcase COMMAND_COPY:)/, <<'C';
		case COMMAND_PART:
			rc = drafts_apply(f->registry, command);
			if (rc == 0) {
				receipts_apply(&f->registry->config->receipts, buf);
			}
			break;
C
1;
