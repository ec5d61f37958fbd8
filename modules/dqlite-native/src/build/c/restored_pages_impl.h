#ifndef DQLITE4J_RESTORED_PAGES_IMPL_H
#define DQLITE4J_RESTORED_PAGES_IMPL_H

/* Replaces the pages of a database with those of a snapshot. It becomes a part of vfs.c. */

enum { RELEASED_AT_ONCE = 256 };

static int copy_page(void *target, const struct vfsSnapshot *snapshot, size_t i)
{
	pulse_after(snapshot->page_size);
	return snapshot_spool_copy(target, snapshot->pages[i], snapshot->page_size) ? SQLITE_OK : SQLITE_IOERR_READ;
}

static void discard_pages(void **pages, size_t first, size_t end)
{
	for (size_t i = first; i < end; i++) {
		sqlite3_free(pages[i]);
	}
	sqlite3_free(pages);
}

/* Gives up the memory of some copied pages, unless a WAL in the snapshot has put one of them elsewhere. */
static void release_copied(const struct vfsSnapshot *snapshot, size_t first)
{
	const uintptr_t start = (uintptr_t)snapshot->pages[first];
	for (size_t i = 1; i < RELEASED_AT_ONCE; i++) {
		if ((uintptr_t)snapshot->pages[first + i] != start + i * snapshot->page_size) {
			return;
		}
	}
	const uintptr_t unit = (uintptr_t)sysconf(_SC_PAGESIZE);
	const uintptr_t from = (start + unit - 1) / unit * unit;
	const uintptr_t to = (start + RELEASED_AT_ONCE * snapshot->page_size) / unit * unit;
	madvise((void *)from, to - from, MADV_DONTNEED);
}

/* The pages that the database has are overwritten last, so that a failed allocation leaves it as it was. */
static int vfsDatabaseRestore(struct vfsDatabase *d, const struct vfsSnapshot *snapshot)
{
	const size_t count = snapshot->page_count;
	if (count == 0) {
		return SQLITE_CORRUPT;
	}
	void **pages = sqlite3_malloc64(sizeof *pages * count);
	if (pages == NULL) {
		return SQLITE_NOMEM;
	}
	const size_t reused = d->n_pages < count ? d->n_pages : count;
	for (size_t i = reused; i < count; i++) {
		pages[i] = sqlite3_malloc64(snapshot->page_size);
		const int rv = pages[i] != NULL ? copy_page(pages[i], snapshot, i) : SQLITE_NOMEM;
		if (rv != SQLITE_OK) {
			discard_pages(pages, reused, i + 1);
			return rv;
		}
		if (snapshot->is_disposable && (i + 1 - reused) % RELEASED_AT_ONCE == 0) {
			release_copied(snapshot, i + 1 - RELEASED_AT_ONCE);
		}
	}
	mtx_lock(&d->mtx);
	for (size_t i = 0; i < reused; i++) {
		pages[i] = d->pages[i];
		const int rv = copy_page(pages[i], snapshot, i);
		if (rv != SQLITE_OK) {
			mtx_unlock(&d->mtx);
			discard_pages(pages, reused, count);
			return rv;
		}
	}
	for (size_t i = reused; i < d->n_pages; i++) {
		sqlite3_free(d->pages[i]);
		freed_pages_return((unsigned)(i + 1 - reused));
		pulse_after(snapshot->page_size);
	}
	sqlite3_free(d->pages);
	d->pages = pages;
	d->n_pages = (unsigned)count;
	mtx_unlock(&d->mtx);
	return SQLITE_OK;
}

#endif
