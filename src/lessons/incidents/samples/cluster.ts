/** Samples that an operator applies to the cluster or to a database session. */
import type { CodeSample } from '../incident.ts';

export const AURORA_GUIDE = 'https://docs.aws.amazon.com/AmazonRDS/latest/AuroraUserGuide';
const TERRAFORM_INSTANCE =
  'https://github.com/hashicorp/terraform-provider-aws/blob/main/website/docs/r/rds_cluster_instance.html.markdown';

export const CLI_ADD_REPLICA: CodeSample = {
  tool: 'AWS CLI',
  code: `aws rds create-db-instance \\
  --db-cluster-identifier my-cluster \\
  --db-instance-identifier my-replica \\
  --engine aurora-mysql \\
  --db-instance-class my-writer-class \\
  --db-parameter-group-name my-writer-pg \\
  --availability-zone us-east-1b`,
  note: 'Use the writer’s parameter group, and another AZ of the cluster’s subnet group. AWS bills for the new instance.',
  source: `${AURORA_GUIDE}/aurora-replicas-adding.html`,
};

export const TERRAFORM_ADD_REPLICA: CodeSample = {
  tool: 'Terraform · aws_rds_cluster_instance',
  code: `# Add an instance. Changing the AZ of an
# existing one destroys and replaces it.
resource "aws_rds_cluster_instance" "b" {
  cluster_identifier      = "my-cluster"
  identifier              = "my-replica"
  engine                  = "aurora-mysql"
  instance_class          = "my-writer-class"
  db_parameter_group_name = "my-writer-pg"
  db_subnet_group_name    = "my-subnets"
  availability_zone       = "us-east-1b"
}`,
  note: 'Use the writer’s parameter group, and another AZ of the cluster’s subnet group. AWS bills for the new instance.',
  source: TERRAFORM_INSTANCE,
};

export const CLI_FORWARDING: CodeSample = {
  tool: 'Step 1 of 2 · AWS CLI',
  code: `aws rds modify-db-cluster \\
  --db-cluster-identifier my-cluster \\
  --enable-local-write-forwarding`,
  note: 'Needs Aurora MySQL 3.04 or later. Wait until LocalWriteForwardingStatus is “enabled”.',
  source: `${AURORA_GUIDE}/aurora-mysql-write-forwarding-enabling.html`,
};

export const SESSION_CONSISTENCY: CodeSample = {
  tool: 'Step 2 of 2 · SQL on the replica',
  code: `SET aurora_replica_read_consistency
  = 'session';`,
  note: 'Run this on every new connection. A read waits only for the writes of its own connection.',
  source: `${AURORA_GUIDE}/aurora-mysql-write-forwarding-consistency.html`,
};

export const FIND_OLDEST_TRANSACTION: CodeSample = {
  tool: 'Step 1 of 2 · SQL on each replica',
  code: `SELECT trx_mysql_thread_id, trx_started
FROM information_schema.innodb_trx
ORDER BY trx_started;`,
  note: 'The first row is the oldest transaction. Connect to the instance endpoint, because thread IDs differ between instances.',
  source: `${AURORA_GUIDE}/proactive-insights.history-list.html`,
  runWith: 'MySQL 9.6',
};

export const KILL_CONNECTION: CodeSample = {
  tool: 'Step 2 of 2 · SQL on that replica',
  code: 'CALL mysql.rds_kill(my_thread_id);',
  note: 'This closes that connection and ends its transaction. Check whose it is with SHOW PROCESSLIST first.',
  source: `${AURORA_GUIDE}/proactive-insights.history-list.html`,
};

// The order matters: a replica ignores the isolation level until the switch is on.
export const READ_COMMITTED: CodeSample = {
  tool: 'SQL · on the replica',
  code: `SET aurora_read_replica_read_committed = ON;
SET SESSION TRANSACTION
  ISOLATION LEVEL READ COMMITTED;`,
  note: 'Run both on the report’s connection, before it begins. A query may then read a row twice, so use this only where approximate results will do.',
  source: `${AURORA_GUIDE}/AuroraMySQL.Reference.IsolationLevels.html`,
};

export const CLI_TIER: CodeSample = {
  tool: 'AWS CLI',
  code: `aws rds modify-db-instance \\
  --db-instance-identifier my-small \\
  --promotion-tier 15`,
  note: 'Affects later failovers, and may wait for the maintenance window. A large replica must be in a lower-numbered tier.',
  source: `${AURORA_GUIDE}/aurora-serverless-v2-administration.html#aurora-serverless-v2-choosing-promotion-tier`,
};

export const TERRAFORM_TIER: CodeSample = {
  tool: 'Terraform · aws_rds_cluster_instance',
  code: `# In the small aws_rds_cluster_instance:
promotion_tier = 15`,
  note: 'Terraform’s default, 0, is promoted first.',
  source: TERRAFORM_INSTANCE,
};

const OUTAGE_NOTE =
  'This starts a failover at once. Connections drop, and writes stop until it ends.';

export const CLI_FAILOVER: CodeSample = {
  tool: 'AWS CLI',
  code: `aws rds failover-db-cluster \\
  --db-cluster-identifier my-cluster \\
  --target-db-instance-identifier my-large`,
  note: OUTAGE_NOTE,
  source: 'https://docs.aws.amazon.com/cli/v1/reference/rds/failover-db-cluster.html',
};

export const BOTO3_FAILOVER: CodeSample = {
  tool: 'Python · boto3',
  code: `boto3.client("rds").failover_db_cluster(
    DBClusterIdentifier="my-cluster",
    TargetDBInstanceIdentifier="my-large")`,
  note: OUTAGE_NOTE,
  source:
    'https://github.com/boto/botocore/blob/develop/botocore/data/rds/2014-10-31/service-2.json',
};
