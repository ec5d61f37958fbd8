#include "json_document.h"

bool read_document(struct document *d, sqlite3_context *context, sqlite3_value *value)
{
	if (!argument_if_text(context, value, &d->text)) {
		return false;
	}
	const int count = json_read(d->text, d->few, PARTS_ON_STACK);
	if (count <= PARTS_ON_STACK) {
		d->parts = d->few;
		return count > 0;
	}
	d->parts = sqlite3_malloc64((size_t)count * sizeof *d->parts);
	if (d->parts == NULL) {
		sqlite3_result_error_nomem(context);
		return false;
	}
	json_read(d->text, d->parts, count);
	return true;
}

void free_document(struct document *d)
{
	if (d->parts != d->few) {
		sqlite3_free(d->parts);
	}
}
