import { describe, expect, it } from 'vitest';
import { createPausedTestApp } from '../../../app/app.testkit.ts';
import { findRunMismatches } from '../caption-claims/run-checks.testkit.ts';
import { Reader } from '../steps/reader.testkit.ts';

const [START, LOST, UNCONFIRMED, CONFIRMED] = ['start', 'lost', 'unconfirmed', 'confirmed'].map(
  (name) => `sooner.${name}`,
);

function expectStep({ app, step, text }: Reader, id = step.id): void {
  expect(step.id).toBe(id);
  expect(findRunMismatches(step.claim, app.questions.moment()), text).toEqual([]);
}

async function openAt(timeUs: number, reducedMotion = true): Promise<Reader> {
  const reader = await Reader.open('sooner', reducedMotion);
  reader.app.questions.guide.drag(timeUs);
  return reader;
}

it.each([true, false])(
  'visits the three stretches and returns (reduced motion: %s)',
  async (isReduced) => {
    const reader = await Reader.open('sooner', isReduced);
    const texts = await reader.readToEnd();
    expect(reader.ids).toEqual([START, LOST, UNCONFIRMED, CONFIRMED]);
    expect(await reader.readBack()).toEqual(texts);
    expect(reader.vanished).toEqual([]);
  },
);

it.each([
  [1_157, LOST, 'book'],
  [1_158, UNCONFIRMED, 'hello'],
  [2_017, UNCONFIRMED, 'hello'],
  [2_018, CONFIRMED, 'hello'],
  [9_999, CONFIRMED, 'hello'],
])(
  'keeps a crash at %i µs in a link as %s, and plays it to its read',
  async (timeUs, id, value) => {
    const reader = await (await openAt(timeUs, false)).reload();
    expectStep(reader, id);
    const leadsToIncident = reader.step.otherActions?.some(
      (each) => each.opensLesson === 'duplicate',
    );
    expect(leadsToIncident).toBe(id === UNCONFIRMED);
    await reader.takeOption('Play to the read');
    expect(reader.step.claim).toEqual({ valueRead: value });
    expectStep(await reader.reload(), 'sooner.read');
    await reader.back();
    expectStep(reader, id);
  },
);

it('adds no history entry during a drag, and only one step to undo', async () => {
  const { app, address, frames } = await createPausedTestApp({
    hash: '#q=sooner',
    reducedMotion: true,
  });
  frames.advance(2_000);
  const entryCount = address.fragments.length;
  for (let timeUs = 1_100; timeUs < 2_400; timeUs += 20) {
    app.questions.guide.drag(timeUs);
    await Promise.resolve();
    frames.advance(16);
  }
  frames.advance(2_000);
  expect(address.fragments).toHaveLength(entryCount);
  expect([app.player.undo(), app.player.canUndo(), app.player.redo()]).toEqual([true, false, true]);
  await app.questions.guide.back();
  expect(app.questions.caption()?.id).toBe(START);
  expect(app.questions.guide.canGoBack()).toBe(false);
});

it('lets a drag interrupt playback', async () => {
  const reader = await Reader.open('sooner', false);
  const { questions, frames, player } = reader.app;
  await questions.guide.next(reader.step.action);
  frames.advance(100);
  questions.guide.drag(2_200);
  frames.advance(3_000);
  expect(player.position().timeUs).toBe(2_200);
  expectStep(reader, CONFIRMED);
});

describe('the reader’s own kills', () => {
  it('crashes the writer at a click', async () => {
    const reader = await Reader.open('sooner');
    await reader.act('crash', 'A1', 'W');
    expectStep(reader, LOST);
  });

  it.each([
    [['A1', 'A2'], UNCONFIRMED],
    [['A1', 'A2', 'B1'], 'sooner.closed'],
    [['R1'], UNCONFIRMED],
  ])('moves %j with the crash, and leads back to the answer', async (victims, id) => {
    const reader = await openAt(2_400);
    await reader.act('crash', ...victims);
    expectStep(reader);
    reader.app.questions.guide.drag(1_500);
    expectStep(await reader.reload(), id);
    expect(reader.step.subject?.parts).toEqual(victims.map((each) => `machine:${each}`));
    await reader.next();
    expectStep(reader, CONFIRMED);
  });

  it('loses the write if every record in flight is dropped, and still allows a drag', async () => {
    const reader = await openAt(1_200);
    const { guide } = reader.app.questions;
    const left = {
      A1: 'five nodes',
      A2: 'four nodes',
      B1: 'three nodes',
      B2: 'C1 and C2',
      C1: 'C2',
      C2: 'no storage node',
    };
    for (const [target, nodes] of Object.entries(left)) {
      expectStep(reader, UNCONFIRMED);
      await guide.act({ op: 'drop-redo', target, group: 0, sentUs: 1_158 });
      expect(reader.text).toContain(`reaches ${nodes}`);
    }
    expectStep(reader, LOST);
    await reader.takeOption('Play to the read');
    expect(reader.step.claim).toEqual({ valueRead: 'book' });
    guide.drag(2_400);
    expectStep(await reader.reload(), CONFIRMED);
  });

  it('loses the write with one press at the story’s stop, and leads back and on', async () => {
    const reader = await Reader.open('sooner', false);
    await reader.next();
    await reader.next();
    await reader.takeOption('Drop all the redo');
    const reloaded = await reader.reload();
    for (const each of [reader, reloaded]) expectStep(each, LOST);
    await reader.back();
    expectStep(reader, UNCONFIRMED);
    await reloaded.next();
    expectStep(reloaded, CONFIRMED);
  });

  it('plays through the creation of a new instance, if no replica is left', async () => {
    const reader = await openAt(1_500, false);
    await reader.act('crash', 'R1');
    expect(reader.text).toContain('127 simulated seconds');
    await reader.takeOption('Play to the read');
    expect(reader.step.claim).toEqual({ valueRead: 'hello' });
  });

  it.each(['R1', 'B1'])('stays true if %s fails after the read', async (victim) => {
    const reader = await openAt(1_500);
    await reader.takeOption('Play to the read');
    await reader.act('crash', victim);
    expectStep(reader);
    expect(reader.step.subject?.parts).toContain(`machine:${victim}`);
    await reader.next();
    expectStep(reader, CONFIRMED);
  });
});
