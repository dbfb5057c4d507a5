/** The tracks and Inspect must not depend on when they were opened, or on how the player got there. */
import { range } from 'd3-array';
import { expect, it } from 'vitest';
import { readMoment } from '../../../analysis/metrics/moment.ts';
import { runFiguresOf } from '../../../analysis/metrics/run-figures.ts';
import { accountFeedOf } from '../../../app/account/account-feed.ts';
import { createPlayer } from '../../../app/player/create-player.ts';
import { FakeFrames } from '../../../app/player/player.testkit.ts';
import type { Run } from '../../../scenario/run.ts';
import { endOfInstant, type Micros, millis } from '../../../sim/engine/time.ts';
import { entityDetails } from '../../../web/workbench/inspector/facts/entity-details.ts';
import { volumeSummaryFacts } from '../../../web/workbench/inspector/facts/volume-facts.ts';
import { tracksOn } from './judge-picture.testkit.ts';
import { extraSeeds, FAMILIES } from './runs.testkit.ts';
import { runOf } from './sweep.testkit.ts';

const SEEDS = [
  ['replicas', [4]],
  ['application', [3]],
  ['locks', [2]],
  ['busy', []],
] as const;
const MOMENT_COUNT = 40;

function openPlayer(run: Run) {
  const frames = new FakeFrames();
  const handle = createPlayer(frames, run);
  const [{ player }, feed] = [handle, accountFeedOf(handle)];
  const settle = async () => {
    do {
      frames.advance(16);
      await new Promise(setImmediate);
    } while (frames.pendingCount > 0);
  };
  return {
    player,
    subscribe: () => feed.state.subscribe(() => {}),
    async seek(us: Micros) {
      player.seek(endOfInstant(us));
      await settle();
    },
    async shown() {
      await settle();
      const [account, view] = [feed.state.getState().account!, player.view()];
      const at = { account, us: view.timeUs };
      const times = range(MOMENT_COUNT + 1).map((k) => Math.floor((k * at.us) / MOMENT_COUNT));
      return {
        tracks: tracksOn(account).tracks,
        figures: runFiguresOf(account),
        spans: account.entries.map(({ span }) => span),
        moments: times.map((us) => readMoment(account, us)),
        volume: volumeSummaryFacts(view, at),
        instances: view.instances.map(
          ({ id }) => entityDetails(view, { kind: 'instance', id }, undefined, at)?.keyFacts,
        ),
      };
    },
  };
}

/** Moves to the end of what was played, and compares it with a player that subscribes only there. */
async function expectSameWhenLate(early: ReturnType<typeof openPlayer>, when: string) {
  const { timeUs } = early.player.edge();
  const late = openPlayer(early.player.run());
  for (const each of [early, late]) await each.seek(timeUs);
  late.subscribe();
  expect(await late.shown(), when).toEqual(await early.shown());
}

const runs = SEEDS.flatMap(([family, seeds]) =>
  [...seeds, ...extraSeeds()].map((seed) => [family, seed] as const),
);

it.each(runs)('shows the same whether opened early or late in %s run %i', async (family, seed) => {
  const script = FAMILIES[family](seed);
  const early = openPlayer(runOf(script));
  const { player } = early;
  early.subscribe();
  for (const [acts, waitMs] of script.steps(() => player.view())) {
    for (const act of acts) player.executeAct(act);
    await early.seek(player.position().timeUs + millis(waitMs));
  }
  await expectSameWhenLate(early, 'at the end');
  const [endUs, actCount] = [player.position().timeUs, player.run().interventions.length];
  player.undo();
  await early.seek(endUs);
  expect(player.run().interventions.length).toBeLessThan(actCount);
  await expectSameWhenLate(early, 'after an undo');
  await early.seek(Math.floor(endUs / 2));
  player.executeAct({ op: 'isolate', target: 'R1', on: true });
  await early.seek(player.position().timeUs + millis(700));
  await expectSameWhenLate(early, 'after a fork');
});
