-- The ledger's timestamps are unique, so the key also stops a second follower from adding a line twice.
create table if not exists statement_line (
  customer varchar(64) not null,
  timestamp_ns bigint not null,
  transfer varchar(128) not null,
  amount bigint not null,
  primary key (customer, timestamp_ns)
);

create table if not exists feed_position (id int primary key, cursor_after varchar(256) not null);
