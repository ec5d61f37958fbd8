# A statement whose request is marked with a version of the schema does not run under another one.
#
# The driver translates statements by the declared types of their columns, which any client can change at any time.
needs 'quick-statements';
needs 'separate-compilation';
change 'src/gateway.c', qr/(?=\tg->query = NULL;\n)/, "\tschema_mark_request_begins(g);\n";
change 'src/leader.c', qr/(?=\tleader->db->leaders--;\n)/, "\tschema_mark_close(&((struct gateway *)leader->data)->client.mark);\n";
1;
