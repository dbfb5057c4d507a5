/** Samples that discard a connection to a demoted writer, which returns error 1290 or 1836. */
import type { CodeSample } from '../incident.ts';

export const GO_DISCARD: CodeSample = {
  tool: 'Go · go-sql-driver/mysql 1.9+',
  code: `// Before 1.9, the driver misses error 1836.
// In a DSN, this is rejectReadOnly=true.
func openDB(dsn string) (*sql.DB, error) {
  cfg, err := mysql.ParseDSN(dsn)
  if err != nil {
    return nil, err
  }
  cfg.RejectReadOnly = true
  return sql.Open("mysql", cfg.FormatDSN())
}`,
  source: 'https://github.com/go-sql-driver/mysql#rejectreadonly',
  runWith: 'go-sql-driver 1.10',
};

// Before 6.2, an override could prevent an eviction but not force one.
export const HIKARI_DISCARD: CodeSample = {
  tool: 'Java · HikariCP 6.2+',
  code: `config.setExceptionOverride(
  new SQLExceptionOverride() {
    public Override adjudicate(
        SQLException e) {
      int code = e.getErrorCode();
      return code == 1290 || code == 1836
        ? Override.MUST_EVICT
        : Override.CONTINUE_EVICT;
    }
  });`,
  note: 'CONTINUE_EVICT leaves other errors to HikariCP’s own rules.',
  source: 'https://github.com/brettwooldridge/HikariCP/blob/dev/CHANGES',
};

export const MYSQL2_DISCARD: CodeSample = {
  tool: 'Node.js · mysql2',
  code: `// pool comes from mysql2/promise.
async function inTransaction(pool, work) {
  const conn = await pool.getConnection();
  try {
    await conn.beginTransaction();
    const result = await work(conn);
    await conn.commit();
    return result;
  } catch (err) {
    await conn.rollback()
      .catch(() => conn.destroy());
    if ([1290, 1836].includes(err.errno))
      conn.destroy();
    throw err;
  } finally {
    conn.release();
  }
}`,
  note: 'Since 3.17.2, pool.query() discards such connections itself. getConnection() does not.',
  source: 'https://github.com/sidorares/node-mysql2/blob/master/lib/base/pool.js',
  runWith: 'mysql2 3.27',
};

export const KNEX_DISCARD: CodeSample = {
  tool: 'Node.js · Knex',
  code: `// Uses Knex internals: retest on upgrades.
knex.on('query-error', (err, query) => {
  if (![1290, 1836].includes(err.errno))
    return;
  const { used } = knex.client.pool;
  for (const { resource: conn } of used)
    if (conn.__knexUid === query.__knexUid)
      conn.__knex__disposed = 'read-only';
});`,
  note: 'Knex has its own pool, so upgrading mysql2 is not enough.',
  source: 'https://github.com/knex/knex/blob/master/lib/client.js',
  runWith: 'Knex 3.3',
};

export const SEQUELIZE_DISCARD: CodeSample = {
  tool: 'Node.js · Sequelize 6',
  code: `// Uses internals: retest on upgrades.
sequelize.addHook('beforeQuery', (_, q) => {
  const run = q.run.bind(q);
  q.run = (...args) =>
    run(...args).catch((err) => {
      const errno = err.parent?.errno;
      if ([1290, 1836].includes(errno))
        q.connection.destroy();
      throw err;
    });
});`,
  note: 'Sequelize has its own pool, so upgrading mysql2 is not enough. Closing the connection rolls back its transaction, and a later rollback() throws.',
  source: 'https://github.com/sequelize/sequelize/blob/v6/src/sequelize.js',
  runWith: 'Sequelize 6.37',
};

export const SQLALCHEMY_DISCARD: CodeSample = {
  tool: 'Python · SQLAlchemy',
  code: `from sqlalchemy import event

@event.listens_for(engine, "handle_error")
def discard_read_only(context):
    args = context.original_exception.args
    if args and args[0] in (1290, 1836):
        context.is_disconnect = True`,
  note: 'pool_pre_ping is not enough, because a reader answers the ping.',
  source: 'https://github.com/sqlalchemy/sqlalchemy/blob/main/lib/sqlalchemy/engine/events.py',
  runWith: 'SQLAlchemy 2.1',
};
