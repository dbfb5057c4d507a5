/** Samples for AWS's topology-aware drivers. No test runs them, because they may contact AWS. */
import type { CodeSample } from '../incident.ts';

const JDBC_DOCS =
  'https://github.com/aws/aws-advanced-jdbc-wrapper/blob/main/docs/using-the-jdbc-driver';
const NODE_DOCS =
  'https://github.com/aws/aws-advanced-nodejs-wrapper/blob/main/docs/using-the-nodejs-wrapper';

const FAILOVER_WARNING = `// A failover fails the statement in progress.
// It may have committed, so retry a write
// only with an idempotency key.`;

const CLUSTER_ID_ADVICE = `// Give each cluster its own ID. The default,
// "1", mixes up two clusters' instances.`;

const jdbcConnect = (endpoint: string): string => `// Without these, a probe can hang too.
props.setProperty(
  "monitoring-connectTimeout", "10000");
props.setProperty(
  "monitoring-socketTimeout", "10000");
Connection conn = DriverManager.getConnection(
  "jdbc:aws-wrapper:mysql://"
    + "${endpoint}/my-db", props);`;

/** The end of the client's options, and the call that connects it. */
const NODE_CONNECT = `  // By default, any query fails after 20 s.
  // Allow more than your slowest one takes.
  wrapperQueryTimeout: 120_000,
  // Keep the monitors' timeouts short.
  monitoring_wrapperQueryTimeout: 10_000,
  topology_monitoring_wrapperQueryTimeout:
    10_000,
});
await client.connect();`;

// From the versions named here, the default plugins check the role of each new connection.
export const JDBC_WRAPPER: CodeSample = {
  tool: 'Java · AWS JDBC Wrapper 3.0+',
  code: `${FAILOVER_WARNING}

${CLUSTER_ID_ADVICE}
props.setProperty("clusterId", "my-cluster");
${jdbcConnect('my-cluster-endpoint')}`,
  source: `${JDBC_DOCS}/UsingTheJdbcDriver.md`,
};

export const NODE_WRAPPER: CodeSample = {
  tool: 'Node.js · AWS NodeJS Wrapper 2.1.1+',
  code: `${FAILOVER_WARNING}

const client = new AwsMySQLClient({
  ...params,
  host: 'my-cluster-endpoint',
${NODE_CONNECT}`,
  source:
    'https://github.com/aws/aws-advanced-nodejs-wrapper/blob/main/common/lib/wrapper_property.ts',
};

export const PYTHON_WRAPPER: CodeSample = {
  tool: 'Python · AWS Python Wrapper 3.0+',
  code: `${FAILOVER_WARNING.replaceAll('//', '#')}

${CLUSTER_ID_ADVICE.replaceAll('//', '#')}
conn = AwsWrapperConnection.connect(
    mysql.connector.Connect, **params,
    cluster_id="my-cluster")`,
  source: 'https://github.com/aws/aws-advanced-python-wrapper',
};

export const GO_WRAPPER: CodeSample = {
  tool: 'Go · AWS Go Wrapper',
  code: `${FAILOVER_WARNING}

// Import the wrapper's mysql-driver package.
${CLUSTER_ID_ADVICE}
db, err := sql.Open("awssql-mysql",
  user + ":" + password +
  "@tcp(my-cluster-endpoint:3306)/my-db" +
  "?clusterId=my-cluster" +
  "&monitoring-timeout=10s" +
  "&monitoring-readTimeout=10s")
if err != nil {
  return err
}`,
  source:
    'https://github.com/aws/aws-advanced-go-wrapper/blob/main/docs/user-guide/UsingTheGoWrapper.md',
};

// Without the wait, a pool that fills at startup falls back to DNS and lands on one replica.
export const JDBC_ROUND_ROBIN: CodeSample = {
  tool: 'Java · AWS JDBC Wrapper 4.1+',
  code: `${CLUSTER_ID_ADVICE}
props.setProperty("clusterId", "my-cluster");
props.setProperty(
  "initialConnectionHostSelectorStrategy",
  "roundRobin");
props.setProperty(
  "waitForInitialTopologyMs", "30000");
${jdbcConnect('my-reader-endpoint')}`,
  source: `${JDBC_DOCS}/using-plugins/UsingTheAuroraInitialConnectionStrategyPlugin.md`,
};

export const NODE_ROUND_ROBIN: CodeSample = {
  tool: 'Node.js · AWS NodeJS Wrapper 2.1.1+',
  code: `const client = new AwsMySQLClient({
  ...params,
  host: 'my-reader-endpoint',
  readerHostSelectorStrategy: 'roundRobin',
${NODE_CONNECT}`,
  source: `${NODE_DOCS}/using-plugins/UsingTheAuroraInitialConnectionStrategyPlugin.md`,
};
