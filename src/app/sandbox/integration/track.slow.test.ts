import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createHomeRun, HOME_START_POSITION } from '../../../scenario/home-run.ts';
import { DEFAULT_RUN } from '../../../scenario/presets.ts';
import { endOfInstant, seconds } from '../../../sim/engine/time.ts';
import { driveSandbox, reopen, type SandboxDriver } from '../stepping.testkit.ts';
import { TrackFeed } from '../track/track-feed.ts';

function withTrack(screen: SandboxDriver) {
  const { player, stepper, frames } = screen;
  const feed = new TrackFeed(player, frames, () => {});
  const track = () => feed.trackOf(stepper.loaded!.follower())!;
  const drag = (share: number) => {
    stepper.loaded!.seek(track().positionAt(share));
    return screen.seen();
  };
  return {
    ...screen,
    track,
    drag,
    labels: () => track().steps.map(({ label }) => label),
    share: () => track().shareOf(player.position()),
    /** Visits each change and the moments between them. `seen` checks every caption's claim. */
    sweep() {
      const before = track();
      const shares = before.stops.flatMap((stop, k, all) => [(stop + (all[k - 1] ?? 0)) / 2, stop]);
      const seen = shares.map(drag);
      expect(seen.filter(({ steps }) => !steps)).toEqual([]);
      expect(track()).toBe(before);
      return seen.map(({ id }) => id).filter((id, k, ids) => id !== ids[k - 1]);
    },
  };
}

const openHome = (reducedMotion = true) =>
  withTrack(driveSandbox(createHomeRun(), HOME_START_POSITION, reducedMotion));

async function startWrite(screen = openHome()) {
  await screen.press();
  return screen;
}

describe('the track of a write', () => {
  it('has the steps of the main button, evenly spaced, before any is taken', async () => {
    const [dragged, pressed] = [await startWrite(), await startWrite()];
    expect(dragged.labels()).toEqual(['In memory', 'Redo sent', 'On disk', 'Quorum', 'Commit']);
    for (const share of [0.25, 0.5, 0.75, 1]) {
      await pressed.press();
      expect(pressed.share()).toBe(share);
      expect(dragged.drag(share)).toEqual(pressed.seen());
    }
  });

  it('has a true caption between each two steps', async () => {
    expect((await startWrite()).sweep()).toEqual([
      ...['step.in-memory', 'between.batching', 'step.sent', 'between.redo-travels', 'step.stored'],
      ...['between.awaiting-acks', 'step.quorum', 'between.reply-travels', 'step.committed'],
    ]);
  });

  it('keeps the buttons, links and Undo working between two steps', async () => {
    const screen = await startWrite();
    const between = screen.drag(0.6);
    expect(screen.share()).toBeCloseTo(0.6, 2);
    const copy = withTrack(reopen(screen));
    expect([copy.seen(), copy.share()]).toEqual([between, screen.share()]);
    await screen.click('C1');
    await screen.presenter.controls.undo();
    expect(screen.seen()).toEqual(between);
    await screen.press();
    expect(screen.seen().id).toBe('step.quorum');
    screen.drag(0.6);
    await screen.director.move(-1);
    expect(screen.seen().id).toBe('step.stored');
  });

  it('names a retry’s arrival and its later change differently', async () => {
    const screen = openHome();
    await screen.click('W');
    screen.player.seek(endOfInstant(seconds(18)));
    await screen.player.settled();
    await startWrite(screen);
    expect(screen.labels().join()).toContain('Query,In memory,Redo sent');
  });

  it('keeps the answer to a kill until the next step', async () => {
    const screen = await startWrite();
    screen.drag(0.3);
    await screen.click('C1');
    expect(screen.share()).toBeCloseTo(0.3, 2);
    expect([0.28, 0.45, 0.5].map((share) => screen.drag(share).id)).toEqual([
      'between.redo-travels',
      'step.can-commit',
      'step.stored',
    ]);
  });

  it('ends where the write is stuck, and goes on after a restart', async () => {
    const screen = await startWrite();
    screen.drag(0.3);
    await screen.click('A1', 'B1', 'C1');
    expect(screen.labels()).toEqual(['In memory', 'Redo sent', 'On disk', 'Stuck']);
    expect(screen.sweep().at(-1)).toBe('step.stuck-on-acks');
    await screen.click('B1');
    expect(screen.sweep().at(-1)).toBe('step.committed');
    screen.drag(0);
    expect(withTrack(reopen(screen)).track().stops).toEqual(screen.track().stops);
  });

  it.each([
    [0.1, 'discarded'],
    [0.6, 'survived'],
    [1, 'committed'],
  ])('leads through the failover after a crash at %s', async (share, outcome) => {
    const screen = await startWrite();
    screen.drag(share);
    await screen.click('W');
    expect(screen.track().steps.find((step) => step.share === screen.share())?.label).toBe(
      'Writer down',
    );
    expect(screen.sweep()).toContain('failover.log-end');
    expect(screen.outcome()).toBe(outcome);
  });

  it('promises no takeover while too few nodes are left', async () => {
    const screen = await startWrite();
    screen.drag(0.3);
    await screen.click('B1', 'B2', 'C1', 'W');
    expect(screen.seen().detail).toContain('will need more storage nodes');
    expect(screen.labels().at(-1)).toBe('Stuck');
  });

  it('finds a failover in time slices, without moving the run', async () => {
    const screen = await startWrite();
    await screen.click('W');
    const edge = screen.player.edge();
    screen.frames.costMs = 2;
    expect(screen.labels()).not.toContain('Outcome');
    while (screen.frames.pendingCount > 0) screen.frames.advance(16);
    expect([screen.labels().at(-1), screen.player.edge()]).toEqual(['Outcome', edge]);
  });

  it('follows a dropped record until its gap is filled', async () => {
    const screen = await startWrite();
    screen.drag(0.3);
    await screen.drop('C2');
    expect(screen.labels().at(-1)).toBe('Gap filled');
    expect(screen.sweep()).toContain('step.committed');
  });

  it('works in a volume of several protection groups', async () => {
    const screen = await startWrite(withTrack(driveSandbox(DEFAULT_RUN)));
    expect(screen.sweep().at(-1)).toBe('step.committed');
  });
});

it('a read has a track, which gains a retry when its node is killed', async () => {
  const screen = openHome();
  await screen.presenter.controls.showRead();
  expect(screen.sweep()).toContain('between.page-travels');
  screen.drag(0.05);
  await screen.click(screen.presenter.screen().model.flights.at(-1)!.toHost);
  expect(screen.labels()).toContain('Retry');
  expect(screen.sweep().at(-1)).toMatch(/^result\./);
});

describe('a kill lands at the moment shown', () => {
  it('during the animation of a step, and its answer stays', async () => {
    const screen = await startWrite(openHome(false));
    screen.drag(0.5);
    await screen.press();
    screen.frames.advance(500);
    const shownUs = Math.floor(screen.player.shownUs());
    await screen.click('C1');
    screen.frames.advance(5_000);
    expect(screen.player.run().interventions.at(-1)?.at.timeUs).toBe(shownUs);
    expect(screen.seen()).toMatchObject({ id: 'step.can-commit', at: { timeUs: shownUs } });
  });

  it('while the next step is still being computed', async () => {
    const screen = await startWrite();
    await screen.click('W');
    const { timeUs } = screen.player.position();
    await Promise.all([screen.press(), screen.click('C1'), screen.click('C2')]);
    const kills = screen.player.run().interventions.slice(-3);
    expect(kills).toMatchObject(
      ['W', 'C1', 'C2'].map((target) => ({ at: { timeUs }, act: { target } })),
    );
  });
});

it('any drags, kills and restarts leave a track whose captions are true', async () => {
  const move = fc.tuple(fc.nat(100), fc.constantFrom('A1', 'A2', 'B1', 'C1', 'W', 'R1'));
  const property = fc.property(
    fc.boolean(),
    fc.array(move, { minLength: 1, maxLength: 4 }),
    async (reads, moves) => {
      const screen = openHome();
      await (reads ? screen.presenter.controls.showRead() : screen.press());
      for (const [percent, id] of moves) {
        screen.drag(percent / 100);
        await screen.click(id);
        screen.seen();
      }
      screen.sweep();
      expect(screen.seen().steps?.action).not.toBe('step');
    },
  );
  await fc.assert(property, { numRuns: 4 });
});
