import { afterEach, expect, it } from 'vitest';
import { recordLink } from '../../lessons/story/failover/recordings.ts';
import { opening } from '../../lessons/story/failover/run.ts';
import { createHomeRun, HOME_START_POSITION } from '../../scenario/home-run.ts';
import { DEFAULT_LINK, encodeLink } from '../../scenario/links/link.ts';
import type { Run } from '../../scenario/run.ts';
import { Kernel } from '../../sim/engine/kernel/kernel.ts';
import { endOfInstant, seconds } from '../../sim/engine/time.ts';
import { accountFeedOf } from '../account/account-feed.ts';
import { nextTask } from '../clock/next-task.ts';
import { createPlayer, openTimeline, type PlayerHandle } from '../player/create-player.ts';
import { FakeFrames } from '../player/player.testkit.ts';
import { MemoryTab } from '../url/memory-tab.testkit.ts';
import type { RunRoute } from '../url/route.ts';
import { parseFirstRoute } from '../url/tour-route.ts';
import { type HeadStart, type LinkRecorder, startAhead } from './head-start.ts';
import { recordAccount } from './prepared-run.ts';

const AT = endOfInstant(seconds(15));
const FAILOVER: Run = {
  ...createHomeRun(),
  interventions: [{ at: HOME_START_POSITION, act: { op: 'crash', target: 'W' } }],
};

const { step } = Kernel.prototype;
afterEach(() => {
  Kernel.prototype.step = step;
});

function start(linked: Run, recorder: LinkRecorder) {
  const fragment = encodeLink({ ...DEFAULT_LINK, run: linked, at: AT });
  const tab = new MemoryTab(fragment);
  const headStart = startAhead(Promise.resolve(recorder), tab);
  return { headStart, run: (parseFirstRoute(fragment, tab) as RunRoute).run };
}

/** Opens the run as the app does. Returns what it shows, and how many events that took. */
function open(run: Run, headStart?: HeadStart) {
  const home = createHomeRun();
  const handle: PlayerHandle = createPlayer(
    new FakeFrames(),
    home,
    {},
    (each) => (each !== home && headStart?.take(each, handle)) || openTimeline(each),
  );
  const feed = accountFeedOf(handle);
  feed.state.subscribe(() => {});
  let events = 0;
  Kernel.prototype.step = function (this: Kernel<never>) {
    events++;
    return step.call(this);
  };
  const { player } = handle;
  player.open(run, AT);
  const shown = { hash: player.hash(), edge: player.edge(), view: player.view() };
  const account = feed.accountAt(player.position())?.account;
  return { shown, account, events };
}

it('gives the player a run and its account that need no more simulation', async () => {
  const { headStart, run } = start(FAILOVER, recordAccount);
  await headStart.finished;
  const [opened, plain] = [open(run, headStart), open(run)];
  expect(plain.account?.summary).toBeTruthy();
  expect(opened).toEqual({ ...plain, events: 0 });
});

it('stops where it is when the player takes over early', async () => {
  const { headStart, run } = start(FAILOVER, recordAccount);
  await nextTask();
  const opened = open(run, headStart);
  await headStart.finished;
  const plain = open(run);
  expect(opened.events).toBeLessThan(plain.events);
  expect([opened.shown, opened.account]).toEqual([plain.shown, plain.account]);
});

it('gives another run nothing', async () => {
  const { headStart, run } = start(FAILOVER, recordAccount);
  await headStart.finished;
  const other = { ...run, seed: run.seed + 1 };
  expect(open(other, headStart)).toEqual(open(other));
});

it('leaves the run to the player if the recorder fails', async () => {
  const { headStart, run } = start(FAILOVER, () => {
    throw new Error('broken');
  });
  await headStart.finished;
  expect(open(run, headStart)).toEqual(open(run));
});

it('lets the player copy the timeline on which the failover lesson records', async () => {
  const { headStart, run } = start(opening(undefined, 'ahead').run, recordLink);
  await headStart.finished;
  const [opened, plain] = [open(run, headStart), open(run)];
  expect(opened.shown).toEqual(plain.shown);
  expect(opened.events).toBeLessThan(plain.events / 4);
});
