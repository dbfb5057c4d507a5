import { expect, it } from 'vitest';
import { computeAccount } from '../../../analysis/account/compute-account.ts';
import { listLines } from '../../../analysis/account/words/list-lines.ts';
import { describeWrites } from '../../../lessons/captions/cluster/condition-caption.ts';
import { statementAct } from '../../../lessons/captions/stepper/word-acts.ts';
import { createHomeRun } from '../../../scenario/home-run.ts';
import type { Run } from '../../../scenario/run.ts';
import { createTerabyteRun } from '../../../scenario/terabyte-run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { millis } from '../../../sim/engine/time.ts';
import { diagnosePlayer } from '../../selectors/diagnosis.ts';
import { openSandbox } from './sandbox.testkit.ts';

const PROMISES_WRITES =
  /writes (continue|resume|can (still )?commit|could (still )?commit)|then resumed/i;

function withTables({ scenario, ...run }: Run, ...names: readonly string[]): Run {
  const tables = names.map((table) => ({ database: 'shop', table, rows: 100 }));
  const workload = { ...scenario.config.workload, tables, skewPermille: 0 };
  return { ...run, scenario: { ...scenario, config: { ...scenario.config, workload } } };
}

const kill = (target: string): Act => ({ op: 'crash', target });
const restart = (target: string): Act => ({ op: 'restore', target });

/** Returns every caption, announcement and account on the way. Each act is followed for `ms`. */
async function readAll(run: Run, acts: readonly Act[], ms = 300): Promise<readonly string[]> {
  const { act, wait, caption, player, problems } = openSandbox(run);
  const texts = new Set<string>();
  await wait(millis(300));
  for (const each of acts) {
    await act(each);
    for (const share of [0, 0.01, 0.09, 0.2, 0.2, 0.25, 0.25]) {
      await wait(millis(ms) * share);
      texts.add(`${caption().headline} ${caption().detail}`);
      texts.add(describeWrites({ view: player.view(), diagnosis: diagnosePlayer(player) }));
      expect(problems()).toEqual([]);
    }
    const { summary, entries } = computeAccount(player.run(), player.position());
    texts.add(`${summary?.headline} ${summary?.detail}`);
    for (const line of listLines(entries)) texts.add(line);
  }
  return [...texts];
}

it.each<readonly [string, readonly Act[], number]>([
  ['a node and a replica', [kill('B2'), kill('R1'), restart('R1')], 300],
  [
    'a zone',
    [
      { op: 'crash-zone', az: 'C' },
      { op: 'control', on: false },
    ],
    300,
  ],
  ['a write quorum', [...['A1', 'A2', 'B1'].map(kill), restart('B1'), restart('A1')], 4_000],
  ['the writer', [kill('W')], 20_000],
])('promises no writes to a missing table after the loss of %s', async (_, acts, ms) => {
  const texts = await readAll(withTables(createHomeRun(), 'order'), acts, ms);
  expect(texts.filter((text) => PROMISES_WRITES.test(text))).toEqual([]);
  expect(texts.join()).toContain('Table order does not exist in database shop');
});

it('promises no writes to a missing table among tiles', async () => {
  const texts = await readAll(withTables(createTerabyteRun(), 'order'), [kill('B6')]);
  expect(texts.filter((text) => PROMISES_WRITES.test(text))).toEqual([]);
});

it('promises no writes after the user has dropped the workload’s table', async () => {
  const { act, wait, caption, player } = openSandbox();
  const names = [{ database: 'shop', table: 'orders' }];
  await act(statementAct({ kind: 'drop-table', names, ifThere: false }, 'cluster'));
  await wait(millis(300));
  const { summary } = computeAccount(player.run(), player.position());
  expect(summary?.id).toBe('summary.failing');
  await act(kill('B2'));
  expect(caption().id).toBe('cluster.workload-failing');
});

it('says that writes continue while some of the tables exist', async () => {
  const texts = await readAll(withTables(createHomeRun(), 'order', 'orders'), [kill('B2')]);
  expect(texts.join()).toContain('Five nodes left: writes continue.');
});
