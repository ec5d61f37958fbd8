# The buffer in which FTS5 merges the rows of a prefix grows as needed.
#
# It had the size of both lists together. But the step from a negative rowid to a positive one can take more bytes than that rowid did.
for my $rowid ('iRowid1', 'iRowid2') {
	change 'ext/fts5/fts5_index.c', "fts5BufferSafeAppendVarint(&out, $rowid - iOut);",
		"fts5BufferAppendVarint(&p->rc, &out, (u64)$rowid - (u64)iOut);";
}
1;
