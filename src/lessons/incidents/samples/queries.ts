/** Samples that change which statements an application sends, or where it sends them. */
import type { CodeSample } from '../incident.ts';

export const CLUSTER_ENDPOINT: CodeSample = {
  tool: 'Any driver',
  code: 'my-cluster.cluster-ID.REGION.rds.amazonaws.com',
  note: 'Use the cluster endpoint, without “-ro”.',
  source:
    'https://docs.aws.amazon.com/AmazonRDS/latest/AuroraUserGuide/Aurora.Overview.Endpoints.html',
};

export const RAILS_WRITER: CodeSample = {
  tool: 'Ruby · Rails',
  code: `order = ActiveRecord::Base.connected_to(
  role: :writing
) { Order.find(id) }`,
  note: 'Load associations inside the block too.',
  source:
    'https://github.com/rails/rails/blob/main/guides/source/active_record_multiple_databases.md',
  runWith: 'Active Record 6.1',
};

export const DJANGO_WRITER: CodeSample = {
  tool: 'Python · Django',
  code: `# "default" is the writer in DATABASES.
orders = Order.objects.using("default")
order = orders.get(pk=pk)`,
  source: 'https://github.com/django/django/blob/main/docs/topics/db/multi-db.txt',
  runWith: 'Django 6.0',
};

// The key has its own table because MySQL names only the first key that a row violates. A retried
// order could violate another unique key first, and look like a failure although it committed.
export const REQUESTS_TABLE: CodeSample = {
  tool: 'Step 1 of 2 · SQL',
  code: `CREATE TABLE requests (
  id BIGINT AUTO_INCREMENT PRIMARY KEY,
  request_id CHAR(36) NOT NULL,
  UNIQUE KEY uq_request (request_id)
);`,
  note: 'Insert the request’s UUID first, in the same transaction as the order. Step 2 shows how.',
  source: 'https://dev.mysql.com/doc/refman/8.0/en/create-table.html',
  runWith: 'MySQL 9.6',
};

export const MYSQL2_RUN_ONCE: CodeSample = {
  tool: 'Step 2 of 2 · Node.js · mysql2',
  code: `// Create requestId (a UUID) once per order.
// After a connection error, call this again
// with the same ID. work(conn) must make all
// its changes through conn. It can run again,
// so a payment or any other outside call
// needs its own idempotency key.
// pool comes from mysql2/promise.
async function once(pool, requestId, work) {
  const conn = await pool.getConnection();
  try {
    await conn.beginTransaction();
    await conn.execute(
      'INSERT INTO requests (request_id)' +
      ' VALUES (?)', [requestId]);
    await work(conn);
    await conn.commit();
  } catch (err) {
    await conn.rollback()
      .catch(() => conn.destroy());
    if ([1290, 1836].includes(err.errno))
      conn.destroy(); // a demoted writer
    // Only this key means already committed.
    const key = /'(requests\\.)?uq_request'$/;
    const isRepeat = err.errno === 1062 &&
      key.test(err.sqlMessage);
    if (!isRepeat) throw err;
  } finally {
    conn.release();
  }
}`,
  source: 'https://github.com/sidorares/node-mysql2/blob/master/lib/constants/errors.js',
  runWith: 'mysql2 3.27',
};
