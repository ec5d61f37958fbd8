# A database keeps its pages in a table that is copied on write, and reads them from the page file through a cache.
#
# Before, all pages were in memory, and a branch copied them. The list of pages was also wrong after VACUUM had shrunk a database,
# and at 1 GiB and 5 GiB, where SQLite skips a page.
needs 'data-quota';
my $file = 'src/vfs.c';
include $file, 'storage/page_table.h';
change $file, qr/\tvoid \*\*pages; +\/\* All database\. \*\//, "\tstruct page_table table;";
change $file, qr/Number of databases \*\/\n\K/, "\tstruct page_file file;\n";
change $file, qr/\tdqlite_assert\(v->base_vfs != NULL\);\n\K/, "\tpage_file_init(&v->file);\n";
change $file, qr/\tsqlite3_free\(r->databases\);\n\K/, "\tpage_file_close(&r->file);\n";
change $file, qr/(?=\tv->databases\[n - 1\] = d;)/, "\td->table.file = &v->file;\n";
change $file, qr/(?=^static uint32_t vfsDatabaseNumPages\(.*;)/m, qq(#include "dqlite4j/hooks/vfs/database_pages_impl.h"\n\n);
change $file, qr/^\/\* Get a page from the given database.*?(?=^\/\* Return the size of the database file)/ms, <<'C';
static uint32_t vfsDatabaseGetPageSize(struct vfsDatabase *d)
{
	return d->table.page_size;
}

C
change $file, qr/\tdqlite_assert\(d->pages != NULL\);\n.*?(?=\t\/\* Update the page count)/s, "\n\tpage_table_resize(&d->table, n_pages);\n\tmtx_lock(&d->mtx);\n";
change $file, qr/\tfor \(unsigned i = 0; d->pages != NULL.*?\tsqlite3_free\(d->pages\);\n/s, "\tpage_table_resize(&d->table, 0);\n";
change $file, qr/$_\Kpages\[0\]/, 'table.first->content' for ('header = f->database->', 'memcpy\(page, f->database->', 'uint8_t \*page = d->');

# Reads and writes
change $file, qr/\tconst char \*page;\n/, '';
change $file, qr/\tpage = vfsDatabasePageLookup\(f->database, pgno\);\s*if \(page == NULL\)/, "\tif (pgno > f->database->n_pages)";
change $file, qr/memcpy\(buf, pgno == 1 \?.*\s*return SQLITE_OK;/, 'return database_pages_read(f->database, pgno, buf, (size_t)amount, (size_t)(offset % page_size));';
change $file, qr/\tuint32_t page_size;\n\K\tvoid \*page;\n/, '';
change $file, qr/int rv = vfsDatabaseGetPage\(.*?return SQLITE_OK;/s, 'return database_pages_write(f, pgno, page_size, buf);';
change $file, qr/(?=\tint wal_size;\n\tint ckpt;)/, "\tdatabase_pages_checkpoint(f->database);\n";
change $file, qr/Content of the page\. \*\/\n\K/, "\tstruct page *shared; /* Owns that content, unless it is NULL. */\n\tstruct page_file *file;\n";
change $file, qr/(?=\tmemset\(f->header, 0, FORMAT__WAL_FRAME_HDR_SIZE\);)/, "\tf->shared = NULL;\n";
change $file, "\tsqlite3_free(f->page);\n", "\tif (f->shared != NULL) {\n\t\tpage_release(f->file, f->shared);\n\t} else {\n\t\tsqlite3_free(f->page);\n\t}\n";

# Snapshots
change 'src/vfs.h', qr/\tsize_t page_size;\n\K/, "\tconst struct page_table *table; /* To restore, in place of the pages */\n";
change $file, qr/^static int vfsDatabaseRestore\(.*?^\}\n/ms, '';
change $file, qr/\tif \(vfsWalSize\(&f->database->wal\) == 0\) \{\n\t\t\/\* Fast path.*?\n\t\}\n/s, '';
change $file, qr/uint32_t page_count = \KvfsDatabaseNumPages\(f->database, true\)/, 'f->database->wal.n_frames > 0 ? vfsDatabaseNumPages(f->database, true) : f->database->n_pages';
change $file, qr/f->database->n_pages; i\+\+\) \{\n\t\tpages\[i\] = f->database->pages\[i\]/, "page_count; i++) {\n\t\tpages[i] = database_pages_content(f->database, i)";
change $file, qr/\tif \(snapshot->pages != f->database->pages\) \{.*?\}\n/s, "\tsqlite3_free(snapshot->pages);\n";
1;
