# A transaction can commit after a large part of it was undone.
#
# SQLite writes more than 2 MB of changed pages to the write-ahead log before the commit. After ROLLBACK TO or a failed statement
# it writes over them, so the page with the commit mark may not be the last. The engine only looked at the last page and took the
# commit for a rollback. It confirmed the commit, replicated nothing, and could not open the database any more.
change 'src/vfs.c', qr/memcpy\(frame->header, buf, FORMAT__WAL_FRAME_HDR_SIZE\);\n\K/, <<'C';
		while (vfsFrameGetDatabaseSize(frame) > 0 && f->database->wal.n_tx > tx_index) {
			vfsFrameDestroy(f->database->wal.tx[--f->database->wal.n_tx]);
		}
C
1;
