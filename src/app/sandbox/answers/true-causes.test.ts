import { expect, it } from 'vitest';
import { presetWith } from '../../../analysis/account/clients/record-clients.testkit.ts';
import { clusterStatusCaption } from '../../../lessons/kit/status-caption.ts';
import { BEGIN, updateOrderStatement } from '../../../scenario/demonstrations/demonstration.ts';
import { createHomeRun } from '../../../scenario/home-run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { endOfInstant } from '../../../sim/engine/time.ts';
import { openSandbox } from './sandbox.testkit.ts';

const each = (op: 'crash' | 'lose' | 'restore') => (ids: string) =>
  ids.split(' ').map((target): Act => ({ op, target }));
const [kill, destroy, restart] = [each('crash'), each('lose'), each('restore')];
const LOCK: Act = {
  op: 'sql',
  session: 102,
  endpoint: 'cluster',
  statements: [BEGIN, updateOrderStatement(1900, 'x')],
  text: '',
};
const HOME = createHomeRun();
const FOUR_GROUPS = { groups: 4, workload: { ...HOME.scenario.config.workload, on: false } };

/** A number in a script is a wait in milliseconds. */
async function play(script: readonly (Act | number)[], settings = {}) {
  const config = { ...HOME.scenario.config, ...settings };
  const sandbox = openSandbox({ ...HOME, scenario: { ...HOME.scenario, config } });
  for (const step of script)
    await (typeof step === 'number' ? sandbox.wait(step * 1_000) : sandbox.act(step));
  expect(sandbox.problems()).toEqual([]);
  return sandbox;
}

it.each<[string, (Act | number)[], RegExp, object?]>([
  ['a row lock', [LOCK, 500, ...kill('C1')], /^An open transaction has locked a row: writes wait/],
  [
    'lost messages',
    [{ op: 'loss', ppm: 300_000 }, ...kill('C1')],
    /^30% of messages are lost: some writes wait.*C1 is down/,
  ],
  [
    'a node’s own groups',
    kill('B4'),
    /^Five nodes left in groups 1 and 3: writes continue/,
    FOUR_GROUPS,
  ],
  ['two nodes of different groups', kill('C1 B4'), /^B4 is down.*in every group/, FOUR_GROUPS],
  [
    'an idle group without a quorum',
    kill('B4 A1 B1 C1'),
    /^Three nodes left in groups 0 and 2: no write quorum.*Click A1/,
    FOUR_GROUPS,
  ],
  [
    'reads after a zone and a node',
    [{ op: 'crash-zone', az: 'C' }, ...kill('A1')],
    /^Three nodes left: writes stop.*Reads still work/,
  ],
  ['three destroyed disks', destroy('A1 B1 C1'), /only a repair helps(?!.*Click)/],
  [
    'an empty node that restarts',
    [...destroy('A1 B1 C1'), ...restart('A1'), 500],
    /only a repair helps(?!.*Click)/,
  ],
  ['the one node worth restarting', [...destroy('A1 B1'), ...kill('C1')], /Click C1 to restart it/],
  [
    'a replica killed in an outage',
    kill('A1 B1 C1 R1'),
    /^Three nodes left: writes stop.*R1 is down/,
  ],
  [
    'a repair that ended without a writer',
    [...kill('R1 A1 B1 C1 W'), 60_000],
    /^(?!Three nodes).*W2 is starting/,
  ],
  [
    'a restart that is not enough',
    [...kill('A1 A2 B1 B2 R1 W'), ...restart('A1')],
    /A1 is restarting(?!.*Click)/,
  ],
  [
    'the way to a lost commit',
    [...kill('A1 A2 B1'), 200, ...kill('B2')],
    /kill C1 and C2, then restart A1, A2, and B1/,
    { mutations: ['three-writes'] },
  ],
  ['every machine', kill('A1 A2 B1 B2 C1 C2 W R1'), /^All instances and all copies are down/],
  [
    'a planned failover',
    [...kill('A1'), { op: 'promote', target: 'R1' }, 12_000],
    /^R1 is now the writer\..*copies no data/,
  ],
  [
    'commits below a gap',
    [...kill('A1 B1 C1'), 200, ...destroy('A2 B2 C2'), ...restart('A1 B1 C1'), 500],
    /^\w+ commits are lost/,
    { mutations: ['three-writes'] },
  ],
])('gives the true cause for %s', async (_, script, expected, settings) => {
  const { headline, detail, prompt = '' } = (await play(script, settings)).caption();
  expect(`${headline} ${detail} ${prompt}`).toMatch(expected);
});

it.each(['A1 B1', 'A1 B1 C1', 'W', 'A1 B1 C1 W', 'R1'])(
  'has the lessons’ words after killing %s',
  async (ids) => {
    const { caption, moment } = (await play(kill(ids))).presenter.screen();
    const { headline, detail } = caption;
    expect(clusterStatusCaption({ ...moment, lostCommitCount: 0 })).toMatchObject({
      headline,
      detail,
    });
  },
);

it('says that a restarted node lacks only what it missed, at every event of its start', async () => {
  const run = presetWith('one-row', [
    [200, ...kill('A1')],
    [600, ...restart('A1')],
  ]);
  const { player, caption } = openSandbox(run, endOfInstant(649_999));
  do {
    player.step('event', 1);
    await player.settled();
    expect(caption().detail).toMatch(/any redo records (that it|they) missed/);
  } while (player.position().timeUs === 650_000);
});

it('names the node that will be repaired, beside a replica that will not', async () => {
  const sandbox = openSandbox();
  sandbox.presenter.setOptions({ isHome: true });
  await sandbox.act({ op: 'crash', target: 'A1' }, { op: 'crash', target: 'R1' });
  await sandbox.wait(1_000_000);
  expect(sandbox.caption().detail).toContain('Repair of A1 is automatic');
});

it('does not say that a failover has yet to begin while it changes its target', async () => {
  const sandbox = await play([...kill('W'), 8_000, ...kill('R1'), 6_000, ...restart('R1')]);
  await sandbox.wait(15_999_000 - sandbox.player.position().timeUs);
  const details = [];
  for (let step = 0; step < 40; step++) {
    await sandbox.wait(100);
    details.push(sandbox.caption().detail);
  }
  expect(sandbox.player.view().control.failover).toMatchObject({ target: 'R1' });
  expect(details.join()).not.toContain('Failover begins');
});
