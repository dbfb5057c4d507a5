/** Samples that limit how long a DNS answer, a connection or a wait for a reply may last. */
import type { CodeSample } from '../incident.ts';

export const JVM_DNS_PROPERTY: CodeSample = {
  tool: 'Java · java.security file',
  code: 'networkaddress.cache.ttl=1',
  note: 'Otherwise, new connections reuse one cached address. This does not work as a -D flag.',
  source: 'https://docs.aws.amazon.com/sdk-for-java/latest/developer-guide/jvm-ttl-dns.html',
  runWith: 'Java 17',
};

export const JVM_DNS_FLAG: CodeSample = {
  tool: 'Java · command line',
  code: '-Dsun.net.inetaddr.ttl=1',
  note: 'The security property, if set, overrides this flag.',
  source: 'https://docs.oracle.com/javase/8/docs/technotes/guides/net/properties.html',
  runWith: 'Java 17',
};

export const HIKARI_LIFETIME: CodeSample = {
  tool: 'Java · HikariCP',
  code: 'config.setMaxLifetime(30_000);',
  note: 'Also shorten the JVM’s DNS cache, or new connections reuse one address.',
  source: 'https://github.com/brettwooldridge/HikariCP',
  runWith: 'HikariCP 2.7',
};

export const GO_LIFETIME: CodeSample = {
  tool: 'Go · database/sql',
  code: 'db.SetConnMaxLifetime(30 * time.Second)',
  source: 'https://github.com/go-sql-driver/mysql',
  runWith: 'go-sql-driver 1.10',
};

export const SQLALCHEMY_LIFETIME: CodeSample = {
  tool: 'Python · SQLAlchemy',
  code: 'engine = create_engine(url, pool_recycle=30)',
  source: 'https://github.com/sqlalchemy/sqlalchemy/blob/main/lib/sqlalchemy/engine/create.py',
  runWith: 'SQLAlchemy 2.1',
};

export const CONNECTOR_J_TIMEOUT: CodeSample = {
  tool: 'Java · Connector/J',
  code: `// Allow more than your slowest query takes.
// A write that times out may have committed.
props.setProperty("socketTimeout", "10000");
props.setProperty("connectTimeout", "10000");
Connection conn =
  DriverManager.getConnection(url, props);`,
  source: 'https://dev.mysql.com/doc/connector-j/en/connector-j-connp-props-networking.html',
};

export const GO_TIMEOUT: CodeSample = {
  tool: 'Go · go-sql-driver/mysql',
  code: `// Allow more than your slowest query takes.
// A write that times out may have committed.
func openDB(dsn string) (*sql.DB, error) {
  cfg, err := mysql.ParseDSN(dsn)
  if err != nil {
    return nil, err
  }
  cfg.Timeout = 10 * time.Second // to connect
  cfg.ReadTimeout = 10 * time.Second
  cfg.WriteTimeout = 10 * time.Second
  return sql.Open("mysql", cfg.FormatDSN())
}`,
  source: 'https://github.com/go-sql-driver/mysql#readtimeout',
  runWith: 'go-sql-driver 1.10',
};

export const PYMYSQL_TIMEOUT: CodeSample = {
  tool: 'Python · PyMySQL',
  code: `# Allow more than your slowest query takes.
# A write that times out may have committed.
conn = pymysql.connect(
    **params, connect_timeout=10,
    read_timeout=10, write_timeout=10)`,
  note: 'A timeout closes the connection, so open a new one.',
  source: 'https://github.com/PyMySQL/PyMySQL/blob/main/pymysql/connections.py',
  runWith: 'PyMySQL 1.2',
};
