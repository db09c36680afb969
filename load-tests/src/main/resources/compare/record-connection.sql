-- Once for each connection: how the server sees it.
\if :recorded = 0
\set recorded 1
INSERT INTO connections SELECT ssl, version, client_dn FROM pg_stat_ssl WHERE pid = pg_backend_pid();
\endif
