# The memory of a large transaction goes back to the system after its commit or rollback.
#
# The C library keeps freed pages for the thread that allocated them, so each thread that had run a large transaction kept its size.
include "src/$_.c", 'base/freed_pages.h' for qw(leader vfs);
change 'src/leader.c', qr/sqlite3_free\(transaction\.pages\[i\]\);\n\K/, "\t\t\t\t\tfreed_pages_return(i + 1);\n";
change 'src/vfs.c', qr/vfsFrameDestroy\(w->frames\[i\]\);\n\K/, "\t\tfreed_pages_return(i + 1);\n";
change 'src/vfs.c', qr/rollback n_tx.*?vfsFrameDestroy\(w->tx\[i\]\);\n\K/s, "\t\tfreed_pages_return(i + 1);\n";
1;
