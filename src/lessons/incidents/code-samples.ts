/**
 * The code that the "In your code" panel shows for a fix. Each sample uses the value that the fix
 * simulates, and must be safe as copied. A version in `tool` is the first release in which the
 * sample works as written.
 */
import type { CodeSample } from './incident.ts';
import * as aws from './samples/aws-wrappers.ts';
import * as cluster from './samples/cluster.ts';
import * as discard from './samples/discard.ts';
import * as queries from './samples/queries.ts';
import * as limits from './samples/time-limits.ts';

/** Keyed by `INCIDENT/FIX`. Most fixes that do not resolve their incident have no entry. */
export const CODE_SAMPLES: Readonly<Record<string, readonly CodeSample[]>> = {
  'read-only/short-dns': [limits.JVM_DNS_PROPERTY, limits.JVM_DNS_FLAG],
  'read-only/discard': [
    discard.GO_DISCARD,
    discard.HIKARI_DISCARD,
    discard.MYSQL2_DISCARD,
    discard.KNEX_DISCARD,
    discard.SEQUELIZE_DISCARD,
    discard.SQLALCHEMY_DISCARD,
  ],
  'read-only/topology': [aws.JDBC_WRAPPER, aws.NODE_WRAPPER, aws.PYTHON_WRAPPER],
  'hang/lifetime': [limits.HIKARI_LIFETIME, limits.GO_LIFETIME, limits.SQLALCHEMY_LIFETIME],
  // mysql2 is left out: its query timeout reports an error but leaves the connection open.
  'hang/read-timeout': [limits.CONNECTOR_J_TIMEOUT, limits.GO_TIMEOUT, limits.PYMYSQL_TIMEOUT],
  // The Python wrapper is left out: it does not support host monitoring with MySQL.
  'hang/topology': [aws.JDBC_WRAPPER, aws.NODE_WRAPPER, aws.GO_WRAPPER],
  'one-reader/lifetime': [limits.HIKARI_LIFETIME, limits.JVM_DNS_PROPERTY, limits.GO_LIFETIME],
  'one-reader/topology': [aws.JDBC_ROUND_ROBIN, aws.NODE_ROUND_ROBIN],
  'one-zone/other-zone': [cluster.CLI_ADD_REPLICA, cluster.TERRAFORM_ADD_REPLICA],
  'stale-read/writer': [queries.CLUSTER_ENDPOINT, queries.RAILS_WRITER, queries.DJANGO_WRITER],
  'stale-read/forward': [cluster.CLI_FORWARDING, cluster.SESSION_CONSISTENCY],
  'duplicate/key': [queries.REQUESTS_TABLE, queries.MYSQL2_RUN_ONCE],
  'history-list/kill': [cluster.FIND_OLDEST_TRANSACTION, cluster.KILL_CONNECTION],
  'history-list/read-committed': [cluster.READ_COMMITTED],
  'small-replica/tiers': [cluster.CLI_TIER, cluster.TERRAFORM_TIER],
  'small-replica/target': [cluster.CLI_FAILOVER, cluster.BOTO3_FAILOVER],
};
