# A request without a body ends its connection.
#
# dqlite neither answered it nor read on. So it did not notice when the client had left, and kept its socket and its write lock.
change 'src/conn.c', qr/\tif \(c->request\.words == 0\) \{\n\t\treturn \K0/, 'DQLITE_PROTO';
1;
