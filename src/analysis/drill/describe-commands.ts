/** The read-only AWS CLI commands whose output describes a cluster. */
export const DESCRIBE_CLUSTERS = 'aws rds describe-db-clusters --output json';
export const DESCRIBE_INSTANCES = 'aws rds describe-db-instances --output json';

export const RUN_BOTH_COMMANDS = `Run "${DESCRIBE_CLUSTERS}" and "${DESCRIBE_INSTANCES}".`;
