import { expect, it } from 'vitest';
import { openLesson } from '../../../app/lessons/lesson.testkit.ts';
import { clickActionFor } from '../../../scenario/acts/click-action.ts';
import RELEASED from '../../../tests/consistency/links-1.2.json' with { type: 'json' };
import { findRunMismatches } from '../caption-claims/run-checks.testkit.ts';
import { shownStep } from '../steps/shown-step.ts';
import { openStory, readScreen } from './story.testkit.ts';

const MAX_PRESSES = 16;

/** A letter is a zone. A second click on a node restarts it. */
it.each([
  ['C', 'cluster.nodes-down'],
  ['A1', 'cluster.nodes-down'],
  ['A1 A1', 'failures.untested'],
  ['A', 'failover.reopened'],
  ['W', 'failover.reopened'],
  ['B A1', 'cluster.writes-stop'],
  ['B C', 'cluster.writes-stop'],
  ['A1 B1 C1', 'cluster.writes-stop'],
  ['C B2 B1 A1 A2', 'cluster.writes-stop'],
  ['C B2 B2', 'failures.behind'],
  ['C B2 C', 'failures.behind'],
  ['C B2 C1 A1', 'cluster.writes-stop'],
  ['C B2 R1', 'failures.replica-down'],
  ['R1 R1', 'failures.replica-back'],
  ['C C2', 'failures.untested'],
  ['C W', 'failover.reopened'],
])('clicks on %s lead to %s, and true captions lead on to the answer', async (clicks, id) => {
  const { app, press } = await openLesson('#q=failures');
  const { questions, lessons, player } = app;
  for (const target of clicks.split(' '))
    await press(() => questions.guide.act(clickActionFor(player.view(), target).act!));
  const ids: string[] = [];
  for (let isFinished = false; !isFinished && ids.length < MAX_PRESSES;) {
    const step = shownStep(questions);
    ids.push(step.id);
    expect.soft(findRunMismatches(step.claim, questions.moment()), ids.join()).toEqual([]);
    isFinished = lessons.progress() === 'finished';
    await press(lessons.next);
  }
  expect([ids[0], ids.at(-1)], ids.join()).toEqual([id, 'repair.done']);
});

it.each([
  ['W', 2, 'failover.reopened'],
  ['W', 7, 'failover.reopened'],
  ['W', 8, 'failover.reopened'],
  ['A', 7, 'failover.reopened'],
  ['R1', 7, 'failures.replica-down'],
])('answers a click on %s after %i steps once, with %s', async (target, steps, id) => {
  const { app, press, move } = await openLesson('#q=failures');
  const { questions, lessons, player } = app;
  for (let step = 0; step < steps; step++) await move(1);
  await press(() => questions.guide.act(clickActionFor(player.view(), target).act!));
  const ids: string[] = [];
  while (lessons.progress() !== 'finished' && ids.length < MAX_PRESSES) {
    const step = shownStep(questions);
    expect.soft(findRunMismatches(step.claim, questions.moment())).toEqual([]);
    ids.push(step.id);
    await press(lessons.next);
  }
  // A recovery that waits for a repair reports its status first.
  const told = ids.filter(
    (each) => !['cluster.recovery-blocked', 'cluster.promoting'].includes(each),
  );
  expect([told.lastIndexOf(id), shownStep(questions).id], ids.join()).toEqual([0, 'repair.done']);
});

it('keeps the row’s values in the picture while the read is on its way', async () => {
  const story = await openStory();
  const { questions, player } = story.app;
  await story.press(() => questions.open('failures'));
  for (let step = 0; step < 4; step++) await story.move(1);
  expect(story.caption().id).toBe('failures.read');
  const [sentUs, readUs] = [player.run().interventions.at(-1)!.at.timeUs, player.position().timeUs];
  for (let timeUs = sentUs + 1; timeUs < readUs; timeUs += 200) {
    await story.press(() => player.seek({ timeUs, n: 0 }));
    const { texts, mismatches } = readScreen(story);
    expect.soft(texts).toContain('“book”');
    expect.soft(mismatches).toEqual([]);
  }
});

it('draws a spare only once Aurora uses it, which takes no act', async () => {
  const story = await openStory();
  const { questions, player } = story.app;
  await story.press(() => questions.open('failures'));
  for (let step = 0; step < 7; step++) {
    await story.move(1);
    expect(readScreen(story).labels.join()).not.toMatch(/[ABC][34]/);
  }
  const before = player.run();
  await story.move(1);
  const { run, claim, labels, mismatches } = readScreen(story);
  expect([run, mismatches]).toEqual([before, []]);
  expect(claim).toMatchObject({ members: ['B3'], liveSegments: 6 });
  expect(shownStep(questions).detail).toMatch(
    /took 10\ss: waiting \d\.\d\ss, copying 8\.0\ss\. .* the sandbox waits longer\.$/,
  );
  for (const text of labels)
    for (const part of ['replaced by B3', 'copied', 'simulated']) expect(text).toContain(part);
});

it.each(['B3', 'A1', 'B2'])(
  'ends with a repair after a click on %s during the copy',
  async (id) => {
    const { app, press, finish, caption } = await openLesson('#q=failures');
    const { questions, player } = app;
    await finish();
    await press(() => player.seek({ timeUs: 5_000_000, n: 0 }));
    expect(caption().id).toBe('repair.copying');
    await press(() => questions.guide.act(clickActionFor(player.view(), id).act!));
    await finish();
    expect(caption().id).toBe('repair.done');
    expect(findRunMismatches(caption().claim, questions.moment())).toEqual([]);
  },
);

it.each(RELEASED.filter(({ lesson }) => lesson === 'failures'))(
  'a released link at $caption has no spares, and ends by offering a repair',
  async ({ link }) => {
    const { app, finish, caption } = await openLesson(link);
    expect(findRunMismatches(caption().claim, app.questions.moment())).toEqual([]);
    await finish();
    expect(caption()).toMatchObject({
      id: 'cluster.writes-resume',
      otherActions: [{ opensLesson: 's10.suspect' }],
    });
  },
);

it('also replaces a node that was killed after its last ack', async () => {
  const { app, press, move, finish, caption } = await openLesson('#q=failures');
  for (let step = 0; step < 3; step++) await move(1);
  await press(() => app.questions.guide.act({ op: 'crash', target: 'A1' }));
  await finish();
  expect(caption().claim).toMatchObject({ members: ['A3', 'B3'], liveSegments: 6 });
});

it('says why a node stays down once its zone has no spare', async () => {
  const { app, press, finish, caption } = await openLesson('#q=failures');
  for (const target of ['B3', 'B4']) {
    await finish();
    await press(() => app.questions.guide.act({ op: 'crash', target }));
  }
  expect(caption().detail).toMatch(/B4 stays down.*no spare node/);
  expect(caption()).toMatchObject({ subject: { label: 'a missing copy' }, isAnswered: true });
});
