import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { PRESETS } from '../../scenario/presets.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { endOfInstant as endOf } from '../../sim/engine/time.ts';
import { createPausedTestApp } from '../app.testkit.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { type ActPreview, dryRunAct } from './dry-run.ts';

/**
 * Creates a player 200 ms into a run with a light workload, so that seconds of simulated time are
 * quick to compute.
 */
async function createLightLoadPlayer(preset = 'first-write', perSecond = 20): Promise<RunPlayer> {
  const { app } = await createPausedTestApp();
  const [first] = PRESETS;
  const { config, ...metadata } = PRESETS.find(({ id }) => id === preset) ?? first;
  const workload = { ...config.workload, perSecond };
  const scenario = { ...metadata, config: { ...config, workload } };
  app.player.open({ scenario, seed: 3, interventions: [] });
  await advance(app.player, 200_000);
  return app.player;
}

async function advance(player: RunPlayer, us: number): Promise<void> {
  player.seek(endOf(player.position().timeUs + us));
  await player.settled();
}

/** Runs a dry run to completion and returns every preview that it emitted, in order. */
function collectPreviews(player: RunPlayer, act: Act): readonly ActPreview[] {
  const all: ActPreview[] = [];
  const task = dryRunAct(player, act, {
    shouldYield: () => true,
    onPreview: (one) => all.push(one),
  });
  while (!task.next().done);
  return all;
}

const previewText = (player: RunPlayer, act: Act): string =>
  collectPreviews(player, act).at(-1)?.sentences.join(' ') ?? '';

const minHealthyGroup = ({ groups }: ClusterView) =>
  groups.reduce((a, b) => (b.healthy < a.healthy ? b : a));

const commits = (player: RunPlayer): number => player.view().counters.commits;

const crash = (target: string): Act => ({ op: 'crash', target });

describe('a dry run predicts the actual outcome', () => {
  it('of each lost segment: how many remain, and whether writes continue', async () => {
    const player = await createLightLoadPlayer('one-group');
    for (const target of ['A1', 'B1', 'C1', 'A2', 'B2']) {
      const prediction = previewText(player, crash(target));
      player.intervene(crash(target));
      await advance(player, 50_000);
      const { healthy, copies, writesOk, readsOk } = minHealthyGroup(player.view());
      const before = commits(player);
      await advance(player, 300_000);
      const writesContinue = commits(player) > before;
      expect(writesContinue).toBe(writesOk);
      const consequence = writesContinue
        ? 'writes would continue'
        : `writes would be blocked${readsOk ? '' : ', with data at risk'}`;
      expect(prediction).toContain(
        `PG 0 would have ${healthy} of ${copies} segments: ${consequence}.`,
      );
    }
  });

  it('of losing a zone that does not hold the writer, and then one more node', async () => {
    const player = await createLightLoadPlayer();
    expect(previewText(player, { op: 'crash-zone', az: 'B' })).toContain(
      'Every protection group would have 4 of 6 segments: writes would continue.',
    );
    player.intervene({ op: 'crash-zone', az: 'B' });
    await advance(player, 50_000);
    expect(minHealthyGroup(player.view())).toMatchObject({ healthy: 4, writesOk: true });
    const prediction = previewText(player, crash('C1'));
    player.intervene(crash('C1'));
    await advance(player, 50_000);
    expect(minHealthyGroup(player.view())).toMatchObject({ healthy: 3, writesOk: false });
    expect(prediction).toMatch(/would have 3 of 6 segments: writes would be blocked/);
  });

  it('of a writer crash: which replica is promoted, and when', async () => {
    const player = await createLightLoadPlayer();
    const prediction = previewText(player, crash('W'));
    const [, next, seconds] =
      /^(\w+) would become the writer after ([\d.]+) s; writes would be blocked until then\. This run omits restart and DNS delays\. .* under 60 s.*Guide\)\.$/.exec(
        prediction,
      ) ?? [];
    const fromUs = player.position().timeUs;
    player.intervene(crash('W'));
    const open = (): string | undefined =>
      player.view().instances.find(({ role, state }) => role === 'writer' && state === 'open')?.id;
    player.seek(endOf(fromUs + Number(seconds) * 1_000_000 - 10_000));
    await player.settled();
    expect(open()).toBeUndefined();
    await advance(player, 20_000);
    expect(open()).toBe(next);
  });

  it('of a writer crash when there are no replicas', async () => {
    const player = await createLightLoadPlayer('no-replicas', 2);
    expect(previewText(player, crash('W'))).toMatch(
      /^W2 would become the writer after 12\d(\.\d+)? s; writes would be blocked until then\.$/,
    );
  });

  it('of a promotion', async () => {
    const player = await createLightLoadPlayer();
    expect(previewText(player, { op: 'promote', target: 'R2' })).toMatch(
      /^R2 would become the writer after \d+(\.\d)? ms; /,
    );
    player.intervene({ op: 'promote', target: 'R2' });
    await advance(player, 50_000);
    expect(player.view().endpoint.writer).toBe('R2');
  });

  it('of an unnecessary manual repair, and of an automatic repair', async () => {
    const player = await createLightLoadPlayer();
    expect(previewText(player, { op: 'replace', target: 'B2', reason: 'suspected' })).toMatch(
      /Repair of two segments would start immediately and be canceled after \d+(\.\d)? ms\./,
    );
    const prediction = previewText(player, crash('B2'));
    const [, startSeconds, endSeconds] =
      /Repair of two segments would start after ([\d.]+) s and should finish after ([\d.]+) s\.$/.exec(
        prediction,
      ) ?? [];
    player.intervene(crash('B2'));
    const replacementCount = (): number =>
      player.view().groups.flatMap(({ places }) => places.flatMap((p) => p.replacement ?? []))
        .length;
    const fromUs = player.position().timeUs;
    player.seek(endOf(fromUs + Number(startSeconds) * 1_000_000 - 10_000));
    await player.settled();
    expect(replacementCount()).toBe(0);
    await advance(player, 30_000);
    expect(replacementCount()).toBe(2);
    player.seek(endOf(fromUs + Number(endSeconds) * 1_000_000 + 1_500_000));
    await player.settled();
    expect(minHealthyGroup(player.view()).healthy).toBe(6);
  });

  it('of a node restart: when its segments are available again', async () => {
    const player = await createLightLoadPlayer();
    player.intervene(crash('B2'));
    await advance(player, 50_000);
    expect(previewText(player, { op: 'restore', target: 'B2' })).toMatch(
      /would have 6 of 6 segments again after 5\d(\.\d)? ms: writes would continue\.$/,
    );
  });

  it('of a partition from the control plane: the writer keeps writing until it is replaced', async () => {
    const player = await createLightLoadPlayer();
    const act: Act = { op: 'partition', from: ['W'], to: ['control'], on: true };
    expect(previewText(player, act)).toMatch(
      /^R1 would become the writer after [\d.]+ s; writes would be blocked for the last [\d.]+ ms\. This run omits .*Guide\)\.$/,
    );
  });

  it('of a fault with no visible effect', async () => {
    const player = await createLightLoadPlayer('first-write', 400);
    expect(previewText(player, { op: 'slow', target: 'B2', on: true })).toMatch(
      /^Writes would continue: \d+ commits in the next \d?80 ms, compared with \d+ otherwise\.$/,
    );
    const quiet = await createLightLoadPlayer('quiet');
    expect(previewText(quiet, { op: 'slow', target: 'B2', on: true })).toBe(
      'There are no writes in the next 980 ms, so no commit would be affected.',
    );
  });

  it('and reports immediate effects in its first preview', async () => {
    const player = await createLightLoadPlayer('one-group');
    const [first, ...later] = collectPreviews(player, crash('A1'));
    expect(first).toMatchObject({
      sentences: ['PG 0 would have 5 of 6 segments: writes would continue.'],
      simulatedUs: 0,
      done: false,
    });
    expect(later.at(-1)?.done).toBe(true);
  });
});

it('a dry run never changes the run or its future, wherever it is stopped', async () => {
  const one = await createLightLoadPlayer();
  const other = await createLightLoadPlayer();
  await fc.assert(
    fc.asyncProperty(
      fc.constantFrom<Act>(
        ...[crash('B2'), crash('W'), { op: 'crash-zone', az: 'A' } as const],
        { op: 'isolate', target: 'C1', on: true },
        { op: 'replace', target: 'A1', reason: 'hot' },
        { op: 'grow' },
      ),
      fc.integer({ min: 0, max: 400 }),
      async (act, sliceCount) => {
        const [run, hash, position, edge] = [one.run(), one.hash(), one.position(), one.edge()];
        const task = dryRunAct(one, act, { shouldYield: () => true, onPreview: () => {} });
        for (let i = 0; i < sliceCount && !task.next().done; i++);
        expect([one.run(), one.hash(), one.position(), one.edge()]).toEqual([
          run,
          hash,
          position,
          edge,
        ]);
        await advance(one, 5_000);
        await advance(other, 5_000);
        expect(one.hash()).toBe(other.hash());
        expect(one.view()).toEqual(other.view());
      },
    ),
    { numRuns: 15 },
  );
});
