import { pairs } from 'd3-array';
import { expect, it } from 'vitest';
import { openLesson } from '../../../app/lessons/lesson.testkit.ts';
import { BURST_FROM_US, createRun, openingAt, PLANS } from '../../../lessons/story/failover/run.ts';
import { BURST_US } from '../../../scenario/compare/burst.ts';
import { createComparedTimeline } from '../../../scenario/compare/fair-faults.ts';
import { encodeLink } from '../../../scenario/links/link.ts';
import type { LinkUiSettings } from '../../../scenario/links/payload.ts';
import type { PositionedRun } from '../../../scenario/preset-run.ts';
import { seconds } from '../../../sim/engine/time.ts';
import { findRunMismatches } from '../caption-claims/run-checks.testkit.ts';
import { Reader } from '../steps/reader.testkit.ts';

const STOPS = ['prompt', 'load', 'wait', 'replay', 'opened'].map((id) => `faster.${id}`);

const falseClaims = ({ step, app }: Reader) =>
  findRunMismatches(step.claim, app.questions.moment());

function shownLoad({ step }: Reader) {
  const slider = step.inputs?.[0];
  return slider?.steps[slider.selectedIndex];
}

const linkTo = ({ run, at }: PositionedRun, ui: LinkUiSettings): string =>
  `${encodeLink({ run, at, play: false, title: '', ui: { q: 'failover', ...ui } })}&simple=1`;

async function openAtEnd(): Promise<Reader> {
  const reader = await Reader.open('failover');
  await reader.readToEnd();
  return reader;
}

it('leads through five true steps, judges the prediction when Aurora opens, and leads back', async () => {
  const reader = await Reader.open('failover');
  await reader.choose(2);
  const judgedAt: string[] = [];
  for (const id of STOPS.slice(1)) {
    expect([reader.step.id, falseClaims(reader)]).toEqual([id, []]);
    if (reader.step.verdict) judgedAt.push(id);
    if (id === 'faster.replay')
      expect(reader.step.claim).toMatchObject({ served: { records: 1 }, valueRead: 'hello' });
    if (!reader.step.isAnswered) await reader.next();
  }
  expect([judgedAt, reader.lastVerdict?.kind]).toEqual([['faster.replay'], 'wrong']);
  await reader.readBack();
  expect(reader.ids.slice(-STOPS.length)).toEqual(STOPS.toReversed());
});

it('crashes each load at its last peak, which puts the replays in order', async () => {
  const reader = await openAtEnd();
  const replays: number[] = [];
  for (const [step, { perSecond }] of PLANS.entries()) {
    await reader.slide(step);
    const { id, claim, headline, detail } = reader.step;
    expect(headline.includes('no larger'), `${perSecond}`).toBe(perSecond === 30);
    const run = reader.app.player.run();
    expect([id, claim.mysql, detail]).toEqual([
      'faster.load',
      { crashesAtPeak: true },
      expect.stringContaining('worst moment'),
    ]);
    expect(
      findRunMismatches(
        { mysql: { ...claim.mysql, writesPerSecond: perSecond } },
        reader.app.questions.moment(),
      ),
    ).toEqual([]);
    for (const next of STOPS.slice(2)) {
      await reader.next();
      expect([reader.step.id, falseClaims(reader)]).toEqual([next, []]);
    }
    expect(reader.app.player.run()).toEqual(run);
    const { kernel } = createComparedTimeline(run);
    const notes = [...kernel.runUntil(seconds(30))].flatMap((event) => event.notes);
    const records = notes.find((note) => note.type === 'recovered')!.records;
    // A record of 86 bytes is scaled like the data, from 31 pages of 16 KiB to 10 GB, and replayed at 100 MB/s.
    const expected = (records * 86 * (10e9 / (31 * 16_384))) / 100e6;
    replays.push(reader.step.claim.mysql!.replaySeconds!);
    expect(Math.abs(replays.at(-1)! - expected)).toBeLessThan(0.1);
  }
  expect(pairs(replays).every(([light, heavy]) => 1.5 * light < heavy)).toBe(true);
}, 120_000);

it.each(PLANS)(
  'crashes $perSecond writes per second just before the burst’s last checkpoint',
  (plan) => {
    const run = createRun('hello', plan);
    const interventions = run.interventions.filter(({ act }) => act.op !== 'crash');
    const { kernel } = createComparedTimeline({ ...run, interventions });
    const checkpoint = [...kernel.runUntil(BURST_FROM_US + BURST_US)].findLast(({ notes }) =>
      notes.some((note) => note.type === 'write-begun' && note.block === 'checkpoint'),
    );
    expect(checkpoint?.timeUs).toBe(plan.crashUs + 1);
  },
);

it('opens the run of another load, so that the tools and a link show what the picture shows', async () => {
  const reader = await Reader.open('failover');
  await reader.choose(0);
  await reader.next();
  const { player, questions } = reader.app;
  const slid = reader.slide(1);
  expect(shownLoad(reader)).toBe('150 writes per second');
  await slid;
  expect([player.run(), player.position().timeUs, questions.guide.step().index]).toEqual([
    createRun('hello', PLANS[1]!),
    PLANS[1]!.crashUs - 1,
    1,
  ]);
  const reloaded = await reader.reload();
  expect([reloaded.step.id, shownLoad(reloaded)]).toEqual(['faster.load', '150 writes per second']);
  await reader.next();
  await reader.next();
  expect(reader.step.verdict?.kind).toBe('right');
  await reader.back();
  await reader.back();
  expect([reader.step.id, shownLoad(reader)]).toEqual(['faster.load', '150 writes per second']);
  await reader.back();
  expect(reader.step.id).toBe('faster.prompt');
});

it.each([
  [1_000, seconds(30), 'faster.opened'],
  [1_000, 19_290_000, 'faster.replay'],
  [64, 459_999, 'faster.log-full'],
])(
  'keeps the run of a 2.0 link with `set` and a log of %i MB, at %i µs',
  async (logMb, timeUs, id) => {
    const { run, at } = openingAt(
      createRun('hello', { perSecond: 1_500, crashUs: 460_000, logMb }),
      timeUs,
    );
    expect(run.interventions.map((each) => each.at.timeUs)).toEqual([
      0, 10_000, 457_000, 460_000, 18_010_000,
    ]);
    const { app } = await openLesson(linkTo({ run, at }, { set: '1,256,1000' }));
    expect(app.player.run()).toEqual(run);
    const { claim, ...caption } = app.questions.caption()!;
    expect([caption.id, findRunMismatches(claim, app.questions.moment())]).toEqual([id, []]);
    expect(caption.inputs).toMatchObject([{ selectedIndex: 3 }]);
  },
);

it('leaves a run with another fault to the sandbox', async () => {
  const { app } = await openLesson('#q=failover');
  app.player.executeAct({ op: 'crash', target: 'A1' });
  expect(app.store.getState().screen.kind).toBe('first');
});
