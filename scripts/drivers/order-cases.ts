/** The cases for the idempotency key. An order debits an account and may use a unique coupon. */
import { MYSQL2_RUN_ONCE, REQUESTS_TABLE } from '../../src/lessons/incidents/samples/queries.ts';
import type { Client } from './client.ts';
import { type DriverCase, replaceIn } from './driver-case.ts';
import { selectNumber } from './mysql-server.ts';
import type { Endpoint } from './proxy.ts';
import type { Scenario } from './scenarios.ts';

/** Places orders, each as "REQUEST_ID [COUPON]", and returns the replies. */
type Orders = (order: Client['request'], endpoint: Endpoint) => Promise<readonly string[]>;

function orderCase(
  options: Omit<Scenario, 'run'> & Pick<DriverCase, 'sample' | 'unfixed'> & { orders: Orders },
): DriverCase {
  const { sample, unfixed, orders, ...results } = options;
  const run: Scenario['run'] = async ({ code, admin, endpoint, startClient }) => {
    const [table, script] =
      sample === REQUESTS_TABLE ? [code, MYSQL2_RUN_ONCE.code] : [REQUESTS_TABLE.code, code];
    await admin.query(table);
    const replies = await orders((await startClient({ code: script })).request, endpoint);
    const stored = await selectNumber(admin, 'SELECT COUNT(*) FROM orders');
    const debits = await selectNumber(admin, 'SELECT debits FROM accounts');
    return `${replies.map((reply) => reply.split(' ')[0]).join(', ')}; orders: ${stored}, debits: ${debits}`;
  };
  return { sample, unfixed, program: 'mysql2-orders.js', scenario: { ...results, run } };
}

const retry =
  (lost: 'request' | 'reply', request: string): Orders =>
  async (order, endpoint) => {
    endpoint.instance.dropsCommit = lost;
    return [await order(request), await order(request)];
  };

const reuseCoupon: Orders = async (order) => [
  await order('a 7'),
  await order('b 7'),
  await order('c'),
];

const breakScript = (text: string | RegExp, replacement: string) => ({
  sample: MYSQL2_RUN_ONCE,
  unfixed: replaceIn(MYSQL2_RUN_ONCE, text, replacement),
});

const NEW_ID_PER_ATTEMPT = breakScript('[requestId]', '[crypto.randomUUID()]');

export const ORDER_CASES: readonly DriverCase[] = [
  ...[
    { sample: REQUESTS_TABLE, unfixed: replaceIn(REQUESTS_TABLE, 'UNIQUE ', '') },
    NEW_ID_PER_ATTEMPT,
  ].map((subject) => ({
    ...subject,
    name: 'the reply to COMMIT is lost',
    orders: retry('reply', 'a'),
    withFix: 'error, ok; orders: 1, debits: 1',
    withoutFix: 'error, ok; orders: 2, debits: 2',
  })),
  {
    ...NEW_ID_PER_ATTEMPT,
    name: 'the reply is lost, and the order has another unique key',
    orders: retry('reply', 'a 7'),
    withFix: 'error, ok; orders: 1, debits: 1',
    withoutFix: 'error, error; orders: 1, debits: 1',
  },
  {
    ...breakScript('if (!isRepeat) throw err;', ''),
    name: 'the COMMIT itself is lost (needs the rethrow)',
    orders: retry('request', 'a'),
    withFix: 'error, ok; orders: 1, debits: 1',
    withoutFix: 'ok, ok; orders: 1, debits: 1',
  },
  {
    ...NEW_ID_PER_ATTEMPT,
    name: 'a retry overlaps the first attempt',
    orders: ((order) => Promise.all([order('a'), order('a')])) satisfies Orders,
    withFix: 'ok, ok; orders: 1, debits: 1',
    withoutFix: 'ok, ok; orders: 2, debits: 2',
  },
  {
    ...breakScript('key.test(err.sqlMessage)', 'true'),
    name: 'another key conflicts (needs the key’s name)',
    orders: reuseCoupon,
    withFix: 'ok, error, ok; orders: 2, debits: 2',
    withoutFix: 'ok, ok, ok; orders: 2, debits: 2',
  },
  {
    ...breakScript(/await conn.rollback[^;]+;/, ''),
    name: 'another key conflicts (needs the rollback)',
    orders: reuseCoupon,
    withFix: 'ok, error, ok; orders: 2, debits: 2',
    withoutFix: 'ok, error, ok; orders: 2, debits: 3',
  },
  ...([1290, 1836] as const).map((errno) => ({
    ...breakScript(`${errno}`, '0'),
    name: `the first attempt gets error ${errno}`,
    orders: (async (order, endpoint) => {
      endpoint.instance = { readOnlyError: errno };
      const first = await order('a');
      endpoint.instance = {};
      return [first, await order('a')];
    }) satisfies Orders,
    withFix: 'error, ok; orders: 1, debits: 1',
    withoutFix: 'error, error; orders: 0, debits: 0',
  })),
].map(orderCase);
