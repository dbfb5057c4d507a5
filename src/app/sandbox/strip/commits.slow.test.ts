import { pairs, range } from 'd3-array';
import { describe, expect, it } from 'vitest';
import { presetWith } from '../../../analysis/account/clients/record-clients.testkit.ts';
import { computeAccount } from '../../../analysis/account/compute-account.ts';
import type { Run } from '../../../scenario/run.ts';
import { endOfInstant, millis } from '../../../sim/engine/time.ts';
import { linkTo, receive, type Script, scriptedRun } from '../replay/replay.testkit.ts';
import { timeAxis } from './axis.ts';
import { commitAt, layOutDots } from './commit-dots.ts';
import { describeCommit, describeTime } from './strip-text.ts';
import { borrowIdleTime } from './widen-writes.ts';

const KILLS: Script = [
  [215, { op: 'crash', target: 'C2' }],
  [400, { op: 'crash', target: 'A1' }],
];
const TOGGLES: Script = ['A1', 'A2', 'B1', 'B2', 'C1', 'C2'].flatMap((target, k) => [
  [215 + 300 * k, { op: 'crash', target }],
  [365 + 300 * k, { op: 'restore', target }],
]);
const OUTAGE: Script = [
  ...KILLS,
  [450, { op: 'crash', target: 'B1' }],
  [600, { op: 'restore', target: 'B1' }],
];

function stripOf(run: Run, ms: number, widthPx = 900) {
  const account = computeAccount(run, endOfInstant(millis(ms)));
  const plain = timeAxis([account], millis(ms), widthPx).axis;
  const axis = borrowIdleTime(plain, account, widthPx);
  const commits = [...account.commits];
  const firstAfter = (fromMs: number) => commits.find(({ sentUs }) => sentUs >= millis(fromMs))!;
  const writePx = (fromMs: number) =>
    (plain(firstAfter(fromMs).timeUs) - plain(firstAfter(fromMs).sentUs)) * widthPx;
  const dots = layOutDots(
    { axis, widthPx, isNarrow: false, measure: () => 0 },
    account.commits,
    [],
    true,
  );
  return { account, plain, axis, widthPx, commits, dots, firstAfter, writePx };
}

describe('the axis', () => {
  it.each([
    [280, 44],
    [900, 72],
  ])('of %i px gives the first write after each action %i px', (widthPx, minPx) => {
    const { writePx } = stripOf(scriptedRun(KILLS), 800, widthPx);
    for (const [ms] of KILLS) expect(writePx(ms)).toBeGreaterThan(minPx);
  });

  it('keeps the room for the latest actions when it runs out', () => {
    const { writePx } = stripOf(scriptedRun(TOGGLES), 2_200);
    expect(writePx(215)).toBeLessThan(4);
    expect(writePx(1_865)).toBeGreaterThan(32);
  });

  it('moves no mark when a widened write commits', () => {
    const run = scriptedRun(KILLS.slice(0, 1));
    const ms = stripOf(run, 400).firstAfter(215).timeUs / 1_000;
    const [before, after] = [ms - 0.1, ms + 0.1].map((each) =>
      stripOf(run, each).axis(millis(215)),
    );
    expect(after).toBeCloseTo(before!, 5);
  });

  it('lets a drag follow each write before any action, without moving a dot', () => {
    const { axis, plain, commits } = stripOf(scriptedRun([]), 300);
    for (const { sentUs, timeUs } of commits) {
      expect(axis(timeUs)).toBeCloseTo(plain(timeUs), 5);
      expect((axis(timeUs) - axis(sentUs)) * 900).toBeGreaterThan(8);
    }
  });

  it.each([209, 215, 451, 520, 601, 900, 3_000])('has a time for every place at %i ms', (ms) => {
    const { axis } = stripOf(scriptedRun(OUTAGE.filter(([atMs]) => atMs <= ms)), ms);
    const times = range(101).map((k) => axis.invert(k / 100));
    for (const [a, b] of pairs(times)) expect(b).toBeGreaterThan(a);
  });
});

describe('the dots', () => {
  it('stand for one commit each, and lead back to it', () => {
    const strip = stripOf(scriptedRun(KILLS), 500);
    const found = strip.dots.map(({ left, right }) =>
      commitAt(strip, strip.account.commits, strip.axis.invert(((left + right) / 2 - 0.5) / 900)),
    );
    expect(found).toEqual(strip.commits);
  });

  it('merge in a crowd, and still cover every commit', () => {
    const { dots, commits, axis } = stripOf(presetWith('writes-and-reads', []), 300, 280);
    expect(dots.length).toBeLessThan(commits.length / 4);
    for (const [a, b] of pairs(dots)) expect(b.left).toBeGreaterThan(a.right);
    for (const x of commits.map(({ timeUs }) => 280 * axis(timeUs)))
      expect(dots.some(({ left, right }) => left < x && x < right)).toBe(true);
  });
});

describe('a dot’s write', () => {
  async function stepThroughDot(script = KILLS, fromMs = 215) {
    const run = scriptedRun(script);
    const commit = stripOf(run, 900).firstAfter(fromMs);
    const page = await receive(linkTo(run, 900));
    await page.settle(page.presenter.controls.showWrite(commit.arrivalCount!));
    return { ...page, commit, run: page.player.run() };
  }

  it('has one time in the events, the picture and the strip', async () => {
    const { player, commit, run, screen, app } = await stepThroughDot();
    const { sentUs } = player.eventAt(player.count())!.envelope;
    const reply = player
      .events(player.position())
      .find(({ envelope }) => envelope.type === 'REPLY')!;
    const time = `in ${((reply.timeUs - sentUs) / 1_000).toFixed(1)}\u00a0ms`;
    app.playing.stepper.stop();
    player.seek(endOfInstant(reply.timeUs));
    expect(screen().model.client?.wordings[0]).toBe(`committed ${time}`);
    expect(describeCommit(commit)).toContain(time);
    expect(describeTime(computeAccount(run, reply), reply.timeUs).join()).toContain(time);
  });

  it('ends at the dot, and the main button keeps the later actions', async () => {
    const { player, commit, run, screen, next } = await stepThroughDot();
    while (screen().steps?.action === 'step') await next();
    expect(player.position().timeUs).toBe(commit.timeUs);
    await next();
    expect(screen().steps).toBeNull();
    expect(player.run()).toBe(run);
  });

  it('waits through an outage for the run’s own restart', async () => {
    const { player, commit, run, screen, next } = await stepThroughDot(OUTAGE, 450);
    expect(commit.timeUs - commit.sentUs).toBeGreaterThan(millis(100));
    while (screen().steps?.action === 'step') await next();
    expect(player.position().timeUs).toBe(commit.timeUs);
    expect(player.run()).toBe(run);
  });

  it('says that a kill has replaced the later actions, which Undo restores', async () => {
    const { player, presenter, run, screen, settle } = await stepThroughDot();
    await settle(presenter.controls.act({ op: 'crash', target: 'B1' }));
    expect(screen().caption.detail).toContain('replaced one later action');
    await settle(presenter.controls.undo());
    expect(player.run()).toEqual(run);
    expect(screen().caption.detail).not.toContain('replaced');
  });

  it('returns to the present with “Back to live”', async () => {
    const { player, app, settle } = await stepThroughDot();
    const edge = player.edge();
    expect(player.position()).not.toEqual(edge);
    await settle(app.playing.stepper.leave(false));
    expect(player.position()).toEqual(edge);
  });

  it('is still the reader’s word, and not typed SQL', async () => {
    const { player, presenter, app, next, settle } = await receive(linkTo(scriptedRun([]), 215));
    await next();
    const [selection, count] = [app.playing.stepSelection.getState(), player.count()];
    player.seek(endOfInstant(millis(400)));
    await settle(player.settled());
    await settle(
      presenter.controls.showWrite(stripOf(player.run(), 400).firstAfter(215).arrivalCount!),
    );
    expect([app.playing.stepSelection.getState(), player.count()]).toEqual([selection, count]);
  });
});
