import { expect, it } from 'vitest';
import { createPlayer } from '../../../app/player/create-player.ts';
import { FakeFrames } from '../../../app/player/player.testkit.ts';
import { PRESETS } from '../../../scenario/presets.ts';
import type { Run } from '../../../scenario/run.ts';
import { isCommitEvent } from '../../../sim/aurora/narration/key-events.ts';
import { endOfInstant, millis } from '../../../sim/engine/time.ts';
import { suggestVideoTimeRange } from './time-range.ts';
import { formatTimeInput, parseTimeRangeInput } from './video-options.ts';

function playerAt(id: string, atMs: number) {
  const scenario = PRESETS.find((preset) => preset.id === id);
  if (!scenario) throw new Error(`unknown preset: ${id}`);
  const run: Run = { scenario, seed: 41, interventions: [] };
  const player = createPlayer(new FakeFrames(), run).player;
  player.setRate(millis(1));
  player.seek(endOfInstant(millis(atMs)));
  return player;
}

it('suggests the write in progress, from before its statement to after its commit', () => {
  const player = playerAt('first-write', 4.2);
  const { fromUs, toUs } = suggestVideoTimeRange(player);
  expect(player.edge().timeUs).toBe(millis(4.2));
  player.seek(endOfInstant(toUs));
  const eventsInRange = player.events({ timeUs: fromUs, n: 0 }, endOfInstant(toUs));
  expect(eventsInRange.some(({ envelope }) => envelope.type === 'QUERY')).toBe(true);
  expect(eventsInRange.some((event) => event.timeUs > millis(4.2) && isCommitEvent(event))).toBe(
    true,
  );
});

it('leaves out the idle time before the next write of a light load', () => {
  const player = playerAt('one-row', 10);
  const { fromUs, toUs } = suggestVideoTimeRange(player);
  const [before = 0, after] = [fromUs, toUs].map((timeUs) => {
    player.seek(endOfInstant(timeUs));
    return player.view().counters.commits;
  });
  expect(after).toBe(before + 1);
  expect(toUs - fromUs).toBeLessThan(millis(6));
});

it('starts the range before a recent intervention', () => {
  const player = playerAt('first-write', 4.2);
  player.seek(endOfInstant(millis(1)));
  player.intervene({ op: 'crash', target: 'B1' });
  player.seek(endOfInstant(millis(4.2)));
  expect(suggestVideoTimeRange(player).fromUs).toBeLessThan(millis(1));
});

it('suggests the loop range if one is set', () => {
  const player = playerAt('first-write', 4.2);
  player.setLoop({ fromUs: 2_000, toUs: 3_000 });
  expect(suggestVideoTimeRange(player)).toEqual({ fromUs: 2_000, toUs: 3_000 });
});

it('round-trips a range with microsecond precision, even late in the run', () => {
  const range = { fromUs: 91_234_567, toUs: 91_234_999 };
  const input = {
    from: formatTimeInput(range.fromUs),
    to: formatTimeInput(range.toUs),
    rateUs: 1_000,
  };
  expect(parseTimeRangeInput(input)).toEqual({ ok: true, value: range });
});
