# The pages in the WAL get no checksum, and a checkpoint does not read them.
#
# The WAL is in memory, and the checkpoint has put its pages into the table before SQLite begins to copy them.
needs 'page-tables';
my $file = 'src/vfs.c';

# Both sides must agree, because SQLite builds the index of a follower's WAL from the frames whose checksums are right.
change $file, "\tvfsChecksum(page, page_size, checksum, checksum);\n", '';
change $file, qr/^(?=static const sqlite3_io_methods vfsWalFileMethods = )/m, <<'C';
static int vfsWalFileCharacteristics(sqlite3_file *file)
{
	(void)file;
	return SQLITE_IOCAP_WAL_IN_MEMORY;
}

C
change $file, qr/vfsWalFileMethods = \{[^}]*\.xDeviceCharacteristics = \KvfsNoopDeviceCharacteristics/, 'vfsWalFileCharacteristics';

change $file, qr/^\tbool is_abandoned;\n\K/m, "\tbool is_merged; /* while SQLite's checkpoint copies pages that the table already has */\n";
change $file, qr/^(?=\t\tcase SQLITE_FCNTL_PERSIST_WAL:)/m, <<'C';
		case SQLITE_FCNTL_CKPT_START:
		case SQLITE_FCNTL_CKPT_DONE:
			database_pages_note_copying(f, op == SQLITE_FCNTL_CKPT_START);
			return SQLITE_OK;
C
change $file, qr/^(?=\t\/\* If ever really needed, there exists lock-free algorithms)/m, <<'C';
	if (f->database->wal.is_merged) {
		return SQLITE_OK;
	}

C
change $file, qr/^(?=\tunsigned pgno;\n\tuint32_t page_size;\n\n\tif \(offset == 0\) \{\n\t\tconst uint8_t \*header = buf;)/m, <<'C';
	if (f->database->wal.is_merged) {
		return SQLITE_OK;
	}

C
1;
