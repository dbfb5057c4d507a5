/**
 * Prints the CPU time of the first screen's experiments at one size of the database, as JSON samples.
 * The argument is `terabyte` or `home`. Both sizes simulate the same time, with the same load.
 */
import { accountFeedOf } from '../../../src/app/account/account-feed.ts';
import { createPlayer } from '../../../src/app/player/create-player.ts';
import { FakeFrames } from '../../../src/app/player/player.testkit.ts';
import { createHomeRun, HOME_START_POSITION } from '../../../src/scenario/home-run.ts';
import { createTerabyteRun, TERABYTE_START_POSITION } from '../../../src/scenario/terabyte-run.ts';
import type { Act } from '../../../src/sim/aurora/intervention.ts';
import { endOfInstant, seconds } from '../../../src/sim/engine/time.ts';
import type { Sample } from '../benchmark.ts';

const [run, start] =
  process.argv[2] === 'terabyte'
    ? [createTerabyteRun(), TERABYTE_START_POSITION]
    : [createHomeRun(), HOME_START_POSITION];
/** The slower of the two sizes has finished its repair by then. */
const REPAIRED = endOfInstant(seconds(70));
const FAILED_OVER = endOfInstant(seconds(20));

const frames = new FakeFrames();
const samples: Sample[] = [];

async function measure<T>(label: string, maxRatio: number, work: () => T): Promise<T> {
  const before = process.cpuUsage();
  const result = work();
  do {
    frames.advance(16);
    await new Promise(setImmediate);
  } while (frames.pendingCount > 0);
  const { user, system } = process.cpuUsage(before);
  samples.push({ label, unit: 'ms', value: (user + system) / 1_000, maxRatio });
  return result;
}

function open(acts: readonly Act[], to: typeof start) {
  const handle = createPlayer(frames, {
    ...run,
    interventions: acts.map((act) => ({ at: start, act })),
  });
  handle.player.seek(to);
  handle.player.view();
  return handle;
}

await measure('CPU to open the run', 3, () => open([], start));
const repaired = await measure('CPU for a repair', 4, () =>
  open([{ op: 'crash', target: 'A1' }], REPAIRED),
);
await measure('CPU for its account', 3, () => accountFeedOf(repaired).state.subscribe(() => {}));
await measure('CPU for a failover', 4, () => open([{ op: 'crash', target: 'W' }], FAILED_OVER));
await measure('CPU for a zone’s loss', 5, () => open([{ op: 'crash-zone', az: 'C' }], REPAIRED));
process.stdout.write(JSON.stringify(samples));
