/**
 * Prints the CPU time of one pass over a link's run, in milliseconds. The arguments are the link's
 * name, and `engine` for the engine alone or `player` for the player with its account.
 */
import { accountFeedOf } from '../../../src/app/account/account-feed.ts';
import { createPlayer } from '../../../src/app/player/create-player.ts';
import { FakeFrames } from '../../../src/app/player/player.testkit.ts';
import { createWorld } from '../../../src/scenario/open.ts';
import { LINKED_RUNS } from '../waits/link-runs.ts';

const [name, mode] = process.argv.slice(2);
const { run, at } = LINKED_RUNS[name as keyof typeof LINKED_RUNS];

function prepareEngine(): () => void {
  const world = createWorld(run);
  return () => {
    while (world.hasEventBy(at)) world.step();
  };
}

/** The fake clock stands still, so the seek is one slice. */
function preparePlayer(): () => void {
  const handle = createPlayer(new FakeFrames(), run);
  accountFeedOf(handle).state.subscribe(() => {});
  return () => handle.player.seek(at);
}

const pass = mode === 'engine' ? prepareEngine() : preparePlayer();
const before = process.cpuUsage();
pass();
const { user, system } = process.cpuUsage(before);
process.stdout.write(String((user + system) / 1_000));
