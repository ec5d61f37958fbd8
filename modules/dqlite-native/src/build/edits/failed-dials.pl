# A connect function that reports success without a socket has failed.
#
# JNA returns 0 if it can't run a callback, as on a full heap. The engine then wrote to, and closed, whichever descriptor its
# uninitialized memory named. With -1, its first write fails instead.
change 'src/transport.c', qr/(?=\trv = i->connect\.f\()/, "\tr->fd = -1;\n";
1;
