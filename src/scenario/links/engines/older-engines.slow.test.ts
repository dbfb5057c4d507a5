import { expect, it } from 'vitest';
import { endOfInstant, millis } from '../../../sim/engine/time.ts';
import { createTimeline } from '../../open.ts';
import { withEngine } from '../../run.ts';
import FAILOVERS_BY_7 from './engine-7-failovers.json' with { type: 'json' };
import BY_ENGINE_8 from './engine-8.json' with { type: 'json' };
import REPLICAS_BY_11 from './engine-11.json' with { type: 'json' };
import REPLICAS_BY_12 from './engine-12.json' with { type: 'json' };
import FAILOVERS_BY_13 from './engine-13.json' with { type: 'json' };
import BY_ENGINE_14 from './engine-14.json' with { type: 'json' };
import { RECORDED_RUNS, replayHash, runOf } from './older-engines.testkit.ts';

it.each(RECORDED_RUNS.filter(({ isSampled }) => !isSampled))(
  'engine $engine reproduces the recorded hash of "$says"',
  (run) => expect(replayHash(run)).toBe(run.hash),
);

/** The incidents, and the failovers that engine 8 changed, with and without a deployment. */
it.each(
  FAILOVERS_BY_7.flatMap((run, k) => [
    { ...run, engine: 7 as const },
    { ...run, engine: 8 as const, hash: BY_ENGINE_8.failovers[k] },
  ]),
)('engine $engine reproduces the recorded hash of $says', ({ link, untilMs, engine, hash }) => {
  const timeline = createTimeline(withEngine(runOf(link), engine));
  timeline.seek(endOfInstant(millis(untilMs)));
  expect(timeline.hash()).toBe(hash);
});

/** Releases 1.6.0 to 3.0.0 made these links, each for what its engine changed. */
it.each([...REPLICAS_BY_11, ...REPLICAS_BY_12, ...FAILOVERS_BY_13, ...BY_ENGINE_14])(
  'a link reproduces the recorded hash when $says',
  ({ link, untilMs, hash }) => {
    const timeline = createTimeline(runOf(link));
    timeline.seek(endOfInstant(millis(untilMs)));
    expect(timeline.hash()).toBe(hash);
  },
);
