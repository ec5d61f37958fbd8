# A malformed entry is an error, and does not crash the node.
#
# An impossible number of a page ended the process at an assertion, and a text near the end made the decoder read behind the entry.
my $file = 'src/command.c';
change $file, qr/(?=\tframes->page_numbers = sqlite3_malloc64\()/, <<'C';
	if (frames->n_pages > cursor->cap / (sizeof(uint64_t) + frames->page_size)) {
		return DQLITE_PARSE;
	}
C
change $file, "\t\tdqlite_assert(pgno <= INT32_MAX);\n", <<'C';
		if (pgno > INT32_MAX) {
			sqlite3_free(frames->page_numbers);
			return DQLITE_PARSE;
		}
C
change 'src/lib/serialize.h', qr/\tn = BytePad64\(strlen\(\*value\) \+ 1\);\n\K(?=\tcursor->p \+= n;)/, <<'C';
	if (n > cursor->cap) {
		return DQLITE_PARSE;
	}
C
1;
