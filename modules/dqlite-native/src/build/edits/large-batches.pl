# The rows of a result are sent in batches of 256 KiB instead of 4 KiB.
#
# Each batch costs two thread switches and a wait for the socket. Space for the header of a row is now reserved before the header
# is cleared, because it may be beyond the end of the buffer.
change 'src/query.c', qr/buffer__offset\(buffer\) >= \Kbuffer->page_size/, '256 * 1024';
change 'src/tuple.c', qr/\tmemset\(encoder__header\(e\), 0, n_header\);\n/, '';
change 'src/tuple.c', qr/cursor = buffer__advance\(buffer, n_header\);\n\tif \(cursor == NULL\) \{\n\t\treturn DQLITE_NOMEM;\n\t\}\n\K/, "\tmemset(encoder__header(e), 0, n_header);\n";
1;
