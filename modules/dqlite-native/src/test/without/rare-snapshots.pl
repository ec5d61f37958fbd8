# The size of the last snapshot does not delay the next one.
change 'src/dqlite4j/snapshot_pace.c', qr/return (?=r->snapshot\.pace\.size \/ 8)/, 'return 0 * ';
1;
