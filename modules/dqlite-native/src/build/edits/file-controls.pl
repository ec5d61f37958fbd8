# The main file of a database answers SQLITE_NOTFOUND to the controls that it does not know.
#
# It answered SQLITE_OK, so SQLite used results that nobody had set. The column pgsize of dbstat had a word from the node's stack,
# pgoffset had the number of the page, and PRAGMA mmap_size returned -1.
change 'src/vfs.c', qr/\t\t\treturn vfsFileControlPersistWal\(f, arg\);\n\K\t\tdefault:\n\t\t\treturn SQLITE_OK;\n/, <<'C';
		case SQLITE_FCNTL_MMAP_SIZE:
			*(sqlite3_int64 *)arg = 0;
			return SQLITE_OK;
		default:
			return SQLITE_NOTFOUND;
C
1;
