/** Prints the CPU time that accounts of the first screen's run take, as JSON samples. */
import { accountFeedOf } from '../../../src/app/account/account-feed.ts';
import { leaveOut } from '../../../src/app/account/leave-out.ts';
import { createPlayer } from '../../../src/app/player/create-player.ts';
import { FakeFrames } from '../../../src/app/player/player.testkit.ts';
import { createHomeRun } from '../../../src/scenario/home-run.ts';
import { createWorld } from '../../../src/scenario/open.ts';
import { endOfInstant, seconds } from '../../../src/sim/engine/time.ts';
import type { Sample } from '../benchmark.ts';
import { killsAndRestarts } from '../waits/link-runs.ts';

const samples: Sample[] = [];

async function measureRun(actCount: number, lengthSeconds: number): Promise<void> {
  const [frames, lengthUs] = [new FakeFrames(), seconds(lengthSeconds)];
  const run = { ...createHomeRun(), interventions: killsAndRestarts(actCount, lengthUs) };
  const handle = createPlayer(frames, run);
  const { player } = handle;
  const { state } = accountFeedOf(handle);
  const measure = async (name: string, work: () => unknown): Promise<void> => {
    const before = process.cpuUsage();
    work();
    do {
      frames.advance(16);
      await new Promise(setImmediate);
    } while (frames.pendingCount > 0);
    const { user, system } = process.cpuUsage(before);
    const label = `${actCount} actions in ${lengthSeconds} s: ${name}`;
    samples.push({ label, unit: 'ms', value: (user + system) / 1_000 });
  };
  await measure('seek without an account', () => player.seek(endOfInstant(lengthUs)));
  await measure('account', () => state.subscribe(() => {}));
  await measure('update', () => player.seek(endOfInstant(lengthUs + 1_000)));
  await measure('new action', () => player.executeAct({ op: 'crash', target: 'C2' }));
  await measure('Undo', () => player.undo());
  const action = state.getState().account?.entries[0]?.action;
  if (!action) throw new Error('The account has no first action.');
  await measure('comparison', () => leaveOut(handle, action));
  await measure('the engine alone', () => {
    const [world, end] = [createWorld(run), endOfInstant(lengthUs)];
    while (world.hasEventBy(end)) world.step();
  });
}

await measureRun(6, 2);
// An hour of play simulates about 40 s, and skipped waits add to that.
await measureRun(200, 40);
await measureRun(200, 600);
process.stdout.write(JSON.stringify(samples));
