# PRAGMA delete_database takes effect at the commit of its transaction, and only then.
#
# It did when SQLite released the write lock. So a rollback deleted the database too, and a closed connection or a parked transaction
# left it locked. The node crashed if the statement came twice, or as a query.
change 'src/vfs.c', qr/(?=\tuint16_t sharedMask; )/, "\tbool deletes;                 /* Whether its transaction has run PRAGMA delete_database. */\n";
change 'src/vfs.c', "\tPRE(f->state == NORMAL);\n\tf->state = DELETING;\n", "\tf->deletes = true;\n";
change 'src/vfs.c', qr/(?=static int vfsOpenHook\()/, <<'C';
static int vfsCommitHook(void *file)
{
	struct vfsMainFile *f = file;
	if (f->deletes) {
		PRE(f->state == NORMAL);
		f->state = DELETING;
		f->deletes = false;
	}
	return SQLITE_OK;
}

static void vfsRollbackHook(void *file)
{
	((struct vfsMainFile *)file)->deletes = false;
}

C
change 'src/vfs.c', qr/(?=\tsqlite3_set_authorizer\(db, vfsAuthorizer, NULL\);)/,
	"\tsqlite3_commit_hook(db, vfsCommitHook, f);\n\tsqlite3_rollback_hook(db, vfsRollbackHook, f);\n";

# A PRAGMA that the VFS answers without a text has one column without a name.
change 'src/query.c', qr/\t\tconst char \*name = sqlite3_column_name\(stmt, i\);\n\K/, "\t\tname = name != NULL ? name : \"\";\n";
1;
