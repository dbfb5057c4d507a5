import { describe, expect, it } from 'vitest';
import { boundsOf } from '../../../graphics/scene/cluster/subject/bounds.ts';
import { insetRect, overlaps } from '../../../graphics/scene/drawing/geometry.ts';
import { HOME_START_POSITION } from '../../../scenario/home-run.ts';
import { SANDBOX_SIM_US_PER_SECOND } from '../../../scenario/six-copies-run.ts';
import { pictureOf, viewportInWindow } from '../picture.testkit.ts';
import type { SandboxScreen } from '../sandbox-screen.ts';
import { reopen } from '../stepping.testkit.ts';
import { FRAME_MS, play } from './play.testkit.ts';

const RESTART = [2, 'B1', 6, 'B1'];
const SENDS = 'gossip-sent';
const CATCH_UP = ['restarting', 'catching-up', SENDS, 'gap-filled'];
const FAILOVER = ['writer-away', 'target-restart', 'promoting', 'reopened'];

describe.each([false, true])('with reduced motion %s, each phase can be read', (reducedMotion) => {
  it.each([
    ['a node restarts', [...RESTART, 17], [...CATCH_UP, 'all-back']],
    ['a zone restarts', [2, 'C', 6, 'C', 21], [...CATCH_UP, 'all-back']],
    ['the writer fails', [2, 'W', 25], [...FAILOVER, 'promoted']],
    ['a replica restarts', ['R1', 2, 'R1', 7], ['replica-away', 'replica-back']],
    [
      'the quorum returns',
      ['A1', 'B1', 'C1', 8, 'B1', 21],
      [...CATCH_UP, 'writes-resume', 'node-back'],
    ],
  ])('when %s', async (_, script, names) => {
    const screen = await play(script, reducedMotion);
    const { phases, player } = screen;
    expect(phases.map(({ shown }) => shown[0]?.caption.id.split('.')[1])).toEqual(names);
    for (const [k, { headline, shown }] of phases.entries())
      expect(shown.length * FRAME_MS, headline).toBeGreaterThanOrEqual(k === 0 ? 1_500 : 3_000);
    expect(reopen(screen).player.hash()).toBe(player.hash());
  });
});

const PHONE = viewportInWindow(390, 720);

it.each([
  ['while writes continue', RESTART],
  ['while a write waits', ['A1', 'B1', 'C1', 8, 'B1']],
])('a gap stays in view until the named peer’s records fill it, %s', async (_, script) => {
  const { phases, player } = await play([...script, 12]);
  const [, gaps, filling, filled] = phases;
  const crossesIn = (shown: SandboxScreen): number =>
    pictureOf(shown, PHONE).items.filter(({ id }) => /B1.*record-\d+-missing/.test(id)).length;
  expect(Math.min(...(gaps?.shown.map(crossesIn) ?? [0]))).toBeGreaterThan(0);
  expect(Math.min(...(filling?.shown.map(crossesIn) ?? [0]))).toBeGreaterThan(0);
  expect(new Set(filled?.shown.map(crossesIn))).toEqual(new Set([0]));

  const notes = player.events().flatMap((event) => event.notes);
  const sender = notes.find((note) => note.type === 'gossip-filled')?.peer;
  const peer = player.view().groups[0]?.segments.find(({ id }) => id === sender)?.host;
  expect(filling?.shown[0]?.caption.claim.gossipSent).toEqual({ from: peer, to: 'B1' });
  const inFlight = filling?.shown.filter(({ model }) =>
    model.flights.some(({ kind, fromHost }) => kind === 'gossip-fill' && fromHost === peer),
  );
  expect((inFlight?.length ?? 0) * FRAME_MS).toBeGreaterThan(1_000);
});

it.each([
  [1_920, 911],
  [1_536, 695],
  [393, 659],
])('the label of a gap points at the missing records, at %i×%i', async (width, height) => {
  const { phases } = await play(['A1', 'B1', 'C1', 5, 'C1', 13]);
  const frames = phases.slice(2, 4).flatMap(({ shown }) => shown[0] ?? []);
  expect(frames.map(({ caption }) => caption.subject?.label)).toEqual([
    'the gap in C1’s log',
    'records from a peer',
  ]);
  for (const frame of frames) {
    const { items } = pictureOf(frame, viewportInWindow(width, height));
    const boxOf = (id: string) => items.filter((item) => item.id === id).map(boundsOf)[0];
    const [gap, tip] = [
      boxOf('C1.gossip-frame')!,
      boxOf('subject.tip') ?? boxOf('subject.pointer')!,
    ];
    expect(overlaps(insetRect(gap, -8), tip), frame.caption.id).toBe(true);
  }
});

it('a failover leaves the logs and their last value in place, and adds no marks', async () => {
  const screen = await play([2, 'W', 16]);
  const frames = screen.phases.flatMap(({ shown }) => shown.at(-1) ?? []);
  expect(frames).toHaveLength(4);
  const logs = [...frames, reopen(screen).presenter.screen()].map((shown) => {
    const { model, items, texts } = pictureOf(shown, PHONE);
    expect(texts.map(({ text }) => text).join()).not.toMatch(/LSN|SCL|VDL|epoch|S3/);
    expect(model.count?.unit).not.toBe('acks');
    const records = items.flatMap((item) =>
      item.kind === 'poly' && /A1.*record-/.test(item.id) ? [[item.id, item.points]] : [],
    );
    expect(records.length).toBeGreaterThan(3);
    return { records, value: model.log.valueRecord?.value };
  });
  expect(logs[0]?.value).toBeDefined();
  for (const log of logs) expect(log).toEqual(logs[0]);
});

it('a link from any phase has the usual rate, and shows the same caption', async () => {
  const screen = await play([...RESTART, 1]);
  for (let k = 0; k < 5; k++) {
    expect(screen.player.rateUs()).toBe(SANDBOX_SIM_US_PER_SECOND);
    expect(reopen(screen).presenter.screen().caption).toEqual(screen.presenter.screen().caption);
    screen.wait(3);
  }
});

it('nothing is skipped while a failover needs the user, or once the page is hidden', async () => {
  const blocked = await play(['A1', 'B1', 'C1', 'W', 10]);
  expect(blocked.player.shownUs()).toBeLessThan(HOME_START_POSITION.timeUs + 10_000);
  const hidden = await play(RESTART);
  hidden.setHooks({ skipsIdleTime: () => false });
  hidden.presenter.setPacing(false);
  hidden.wait(5);
  expect(hidden.seen().id).toBe('cluster.restarting');
});

it('a node without a running peer is not said to catch up', async () => {
  const { seen } = await play(['A1', 'A2', 'B1', 'B2', 'C1', 'C2', 'A1', 4]);
  expect(seen().claim.liveSegments).toBe(1);
});

it('a skip stays inside a loop', async () => {
  const { player, wait, phases } = await play([2, 'W']);
  const fromUs = player.shownUs() + 1_000;
  player.setLoop({ fromUs, toUs: fromUs + 37_000 });
  wait(9);
  expect(phases).toHaveLength(1);
  expect(player.shownUs()).toBeLessThan(fromUs + 7_000);
});
