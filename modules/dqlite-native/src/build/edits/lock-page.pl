# A database can grow beyond 1 GiB and 5 GiB.
#
# SQLite never writes the page at 1 GiB. A snapshot, backup or copy read an undefined pointer for it if the database had passed this
# size since its last checkpoint. And the size was computed in 32 bits, so the page at 5 GiB was taken for that page, and lost.
change 'src/vfs.c', qr/\(\Kpage_size(?= \* d->n_pages == dq_sqlite_pending_byte)/, '(uint64_t)page_size';
change 'src/vfs.c', qr/pages\[i\] = f->database->pages\[i\];\n\t\}\n\K/, <<'C';
	static uint8_t unwritten_page[FORMAT__PAGE_SIZE_MAX];
	for (unsigned i = f->database->n_pages; i < page_count; i++) {
		pages[i] = unwritten_page;
	}
C
1;
