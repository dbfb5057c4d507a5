import { createPool } from 'mysql2/promise';
import { connection, serve } from './serve.js';

const pool = createPool({ ...connection, connectionLimit: 4 });

// SAMPLE

serve('mysql2', (request) =>
  inTransaction(pool, async (conn) => {
    await conn.query('INSERT INTO orders () VALUES ()');
    if (request === 'abandon') throw new Error('Out of stock');
  }),
);
