# The node ignores the setting shared-commit: it shares no commit, and says so to the driver.
change 'src/dqlite4j/node_limits.c', qr/\*known\[i\]\.value = value;\n\K/, "\t\t\tlimits->shared_commit = 0;\n";
1;
