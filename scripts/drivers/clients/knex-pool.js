import createKnex from 'knex';
import { connection, serve } from './serve.js';

const knex = createKnex({
  client: 'mysql2',
  connection,
  pool: { max: 4 },
  log: { warn: console.error },
});

// SAMPLE

const insert = (db) => db('orders').insert({ coupon: null });
serve('Knex', (request) => (request === 'transaction' ? knex.transaction(insert) : insert(knex)));
