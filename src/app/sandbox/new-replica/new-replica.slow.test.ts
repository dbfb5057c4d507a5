import { range } from 'd3-array';
import { describe, expect, it } from 'vitest';
import { addInstanceAct } from '../../../scenario/acts/click-action.ts';
import { createHomeRun } from '../../../scenario/home-run.ts';
import { withEngine } from '../../../scenario/run.ts';
import { createTerabyteRun } from '../../../scenario/terabyte-run.ts';
import { seconds } from '../../../sim/engine/time.ts';
import { FRAME_MS, play } from '../clock/play.testkit.ts';
import { reopen } from '../stepping.testkit.ts';

const ADD = addInstanceAct('C');
const FIRST_READ = ['wait.creating', 'replica.empty', 'replica.fetching', 'replica.cached'];
const LESSON = [...FIRST_READ, 'replica.from-memory'];

type Played = Awaited<ReturnType<typeof play>>;

const idsOf = ({ phases }: Played) => phases.map(({ shown }) => shown[0]?.caption.id);

/** Plays on, and checks the claim of the caption twice per second. */
function watch(screen: Played, duration: number): void {
  for (let left = 2 * duration; left > 0; left--) {
    screen.wait(0.5);
    screen.seen();
  }
}

describe.each([false, true])('with reduced motion %s', (reducedMotion) => {
  it.each([
    ['10 GB', createHomeRun(), LESSON],
    ['1 TB', createTerabyteRun(), [...FIRST_READ, 'replica.serving']],
  ])('each moment of a new replica can be read, and is true, at %s', async (_, run, ids) => {
    const screen = await play([ADD], reducedMotion, run);
    watch(screen, 22);
    expect(idsOf(screen)).toEqual(ids);
    const durations = screen.phases.map(({ shown }) => shown.length * FRAME_MS);
    expect(Math.min(...durations.slice(1))).toBeGreaterThanOrEqual(3_000);
    expect(durations[0]).toBeGreaterThanOrEqual(1_500);
    expect(durations[0]).toBeLessThanOrEqual(4_000);
    const details = screen.phases.map(({ shown }) => shown[0]?.caption.detail).join(' ');
    expect(details.match(/AWS takes minutes/g)).toHaveLength(1);
    const labels = screen.phases.map(({ shown }) => shown[0]?.caption.subject?.label).join(' ');
    expect(`${details} ${labels}`.match(/copie[sd]/g)).toHaveLength(2);
  });
});

it('shows the pages on their way while the caption says so, and none afterward', async () => {
  const { phases } = await play([ADD, 22]);
  const hasPageFlight = phases.map(({ shown }) =>
    shown.some(({ model }) =>
      model.flights.some(({ kind, toHost }) => kind === 'page' && toHost === 'R2'),
    ),
  );
  expect(hasPageFlight).toEqual([false, false, true, false, false]);
});

it('holds a moment while paused, and shows it again after a link or a rewind', async () => {
  const screen = await play([ADD, 2]);
  const { player, presenter, wait } = screen;
  const moments = range(5).map(() => {
    const [at, { caption }] = [player.position(), presenter.screen()];
    player.pause();
    wait(10);
    expect(presenter.screen().caption).toEqual(caption);
    expect(reopen(screen).presenter.screen().caption).toEqual(caption);
    player.play();
    wait(4.2);
    return { at, id: caption.id };
  });
  expect(moments.map(({ id }) => id)).toEqual(LESSON);
  player.pause();
  for (const { at, id } of moments.toReversed()) {
    player.seek(at);
    await player.settled();
    expect(screen.seen().id).toBe(id);
  }
});

it.each([0, 0.3, 0.8])('gives one lesson for 14 clicks that are %s s apart', async (gap) => {
  const clicks = range(14).flatMap((k) => [
    addInstanceAct((['C', 'A', 'B'] as const)[k % 3]!),
    gap,
  ]);
  const screen = await play(clicks);
  watch(screen, 22);
  expect([...new Set(idsOf(screen))]).toEqual(LESSON);
  expect(screen.seen().headline).toBe('R15 now answers from memory.');
  expect(screen.player.view().instances.filter(({ readShare }) => readShare)).toHaveLength(15);
});

it('does not say that the only replica, which evicts its page, answers from memory', async () => {
  const screen = await play(['R1', ADD]);
  watch(screen, 25);
  expect(screen.seen().headline).toBe('R2 now answers the reads.');
});

it('opens a replica while writes are stopped, and leaves the headline to the outage', async () => {
  const screen = await play(['A1', 'B1', 'C1', ADD, 10]);
  expect(idsOf(screen)).toHaveLength(2);
  expect(screen.seen()).toMatchObject({
    headline: 'Three nodes left: writes stop.',
    detail: expect.stringContaining('R2 is a new read replica'),
  });
  expect(screen.player.shownUs()).toBeLessThan(seconds(4));
});

it('says that an older run sends its new replica no reads', async () => {
  const screen = await play([ADD, 8], false, withEngine(createHomeRun(), 11));
  expect(idsOf(screen)).toEqual(['wait.creating', 'wait.created']);
  expect(screen.seen().detail).toContain('sends R2 no reads');
});

it('compares only the short wait with AWS', async () => {
  const { seen } = await play([{ op: 'add-instance', az: 'C' }, 0.3]);
  expect(seen().id).toBe('wait.creating');
  expect(seen().detail).not.toContain('AWS');
});
