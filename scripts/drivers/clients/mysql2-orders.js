import { createPool } from 'mysql2/promise';
import { connection, serve } from './serve.js';

const pool = createPool({ ...connection, connectionLimit: 4 });

// SAMPLE

serve('mysql2', (requestId, coupon = null) =>
  once(pool, requestId, async (conn) => {
    await conn.query('UPDATE accounts SET debits = debits + 1');
    await conn.query('INSERT INTO orders (coupon) VALUES (?)', [coupon]);
  }),
);
