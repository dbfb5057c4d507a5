import { describe, expect, it } from 'vitest';
import { deriveLogCopies } from '../../../analysis/log/log-copies.ts';
import { LogHistory } from '../../../analysis/log/log-history.ts';
import { readOwnWrites } from '../../../analysis/log/own-writes.ts';
import { WriteIndex } from '../../../analysis/writes/write-index.ts';
import { renderLogPicture } from '../../../graphics/scene/log/log-picture.ts';
import { sceneTexts, testViewport } from '../../../graphics/scene/texts.testkit.ts';
import { latestWord } from '../../../scenario/acts/written-words.ts';
import { HOME_PRESET } from '../../../scenario/home-run.ts';
import { createWorld } from '../../../scenario/open.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { sqlAct } from '../../../sim/aurora/script-builders.ts';
import { buildClusterView } from '../../../sim/aurora/view/cluster-view.ts';
import { FIRST_CONSOLE_SESSION } from '../../../sim/database/statements/connections.ts';
import { millis } from '../../../sim/engine/time.ts';
import { parseSql } from '../../../sql/parse-sql.ts';

type Step = readonly [ms: number, sqlOrAct: string | Act, session?: number];

async function interventionOf([ms, text, session = 0]: Step) {
  const at = { timeUs: Math.round(millis(ms)), n: 0 };
  if (typeof text !== 'string') return { at, act: text };
  const parsed = await parseSql(text);
  if (!parsed.ok) throw new Error(parsed.problem);
  return { at, act: sqlAct(FIRST_CONSOLE_SESSION + session, 'cluster', ...parsed.value) };
}

/** Plays the steps on an idle cluster, and returns what Log shows at the end. */
async function logAfter(untilMs: number, ...steps: readonly Step[]) {
  const config = { ...HOME_PRESET.config, workload: { ...HOME_PRESET.config.workload, on: false } };
  const interventions = await Promise.all(steps.map(interventionOf));
  const run = { scenario: { ...HOME_PRESET, config }, seed: 1, interventions };
  const [world, index, history] = [createWorld(run), new WriteIndex(), new LogHistory()];
  for (const event of world.runUntil(millis(untilMs)))
    for (const reader of [index, history]) reader.read(event);
  const view = buildClusterView(world);
  const own = readOwnWrites(index, view, world, latestWord(run, world.position));
  const log = deriveLogCopies(
    { view, history, account: null, firstLsn: 0, ...own },
    { group: null, selected: null, maxStretches: 24 },
  );
  const options = { selected: null, hovered: null, columnPx: null, scrollColumns: 0, cursor: null };
  const { scene, description } = renderLogPicture(log, options, testViewport());
  const labels = log.stretches.flatMap(({ label }) => label ?? []);
  return { labels, description, texts: sceneTexts(scene).join('|'), writes: index.own };
}

const update = (id: number, item: string): string =>
  `UPDATE shop.orders SET item = '${item}' WHERE id = ${id};`;
const [BEGIN, DELETE] = ['BEGIN;', 'DELETE FROM shop.orders WHERE id = 1010;'];
const KILL: Act = { op: 'crash', target: 'W' };

describe('a block of the reader’s records', () => {
  it.each([
    [`${BEGIN}${update(1010, 'draft')}ROLLBACK`, ['“draft”', '“rug”']],
    [`${BEGIN}${DELETE}ROLLBACK`, ['delete', '“rug”']],
    [`${BEGIN}${update(1010, 'a')}${update(1010, 'b')}COMMIT`, ['2 changes']],
    [`${BEGIN}${update(1010, 'a')}${update(1010, 'b')}ROLLBACK`, ['2 changes', 'rollback']],
    [`${BEGIN}${update(1010, 'a')}${DELETE}COMMIT`, ['2 changes']],
    [`UPDATE shop.orders SET item = 'a' WHERE id BETWEEN 1010 AND 1030`, ['“a”']],
  ])('names only a value that it writes in %s', async (sql, expected) => {
    const { labels, texts } = await logAfter(100, [10, sql]);
    expect(labels).toEqual(expected);
    for (const label of labels) expect(texts).toContain(`|${label}|`);
  });

  it('keeps the changed part of a value that it cuts', async () => {
    const steps = Array.from(
      { length: 8 },
      (_, k): Step => [10 + 10 * k, update(1010, `ordered on 2024-03-05 at ${10 + k}:30`)],
    );
    const cut = (await logAfter(200, ...steps)).texts
      .split('|')
      .filter((text) => text.includes('…'));
    expect(cut).toEqual(expect.arrayContaining(['…11:30', '…17:30']));
  });

  it('names the value that a deadlock’s victim writes back', async () => {
    const { labels, description } = await logAfter(
      200,
      [10, BEGIN + update(1020, 'a')],
      [30, BEGIN + update(1010, 'b'), 1],
      [50, update(1010, 'c')],
      [70, update(1020, 'd'), 1],
    );
    expect(labels).toEqual(['“a”', '“b”', '“rug”']);
    expect(description).toContain('Your “b” was rolled back.');
  });

  it('does not cover the undo that follows a crash', async () => {
    const { labels, description } = await logAfter(
      20_000,
      [10, BEGIN + update(1010, 'draft')],
      [50, KILL],
    );
    expect(labels).toEqual(['“draft”']);
    expect(description).toContain('the recovery discarded it');
  });
});

describe('the reader’s word', () => {
  const WORD: readonly Step[] = [
    [10, { op: 'reserve-row', id: 2000 }],
    [10, update(2000, 'pear')],
  ];

  it('is not called committed if the writer fails just before it confirms', async () => {
    const [write] = (await logAfter(100, ...WORD)).writes;
    const durable = write!.milestones.slice(0).find(({ note }) => note.type === 'vdl')!;
    const { texts } = await logAfter(20_000, ...WORD, [(durable.timeUs - 1) / 1_000, KILL]);
    expect(texts).toContain('your “pear” survived the recovery, but its client was not told');
  });

  it('stays, however many statements follow', async () => {
    const others = Array.from({ length: 70 }, (_, k): Step => [50 + 10 * k, update(2040, `v${k}`)]);
    const { labels, texts } = await logAfter(1_000, ...WORD, ...others);
    expect(labels).toHaveLength(9);
    expect(texts).toMatch(/your “pear”: committed/);
  });
});
