import { describe, expect, it } from 'vitest';
import { deriveClusterModel } from '../../../analysis/cluster-model/cluster-model.ts';
import { createQuestionViewport } from '../../../graphics/scene/lesson-diagrams/question-viewport.ts';
import { estimateTextWidth } from '../../../graphics/scene/measure.testkit.ts';
import { findPictureMismatches } from '../caption-claims/picture.testkit.ts';
import { findRunMismatches } from '../caption-claims/run-checks.testkit.ts';
import { Reader } from './reader.testkit.ts';
import RELEASED_LINKS from './writer-links.json' with { type: 'json' };

const [TWO, FOUR, COMMIT] = [
  'Crash at two copies',
  'Crash at four copies',
  'Crash after the commit',
];
const LOST = 'The write is lost, but was never confirmed.';
const SURVIVED = 'The write survived, but was never confirmed.';
const COMMITTED = 'The write committed, and it is still there.';

const optionLabels = ({ step }: Reader) => step.options?.map(({ label }) => label);

function nodesWithAnnulledRecords({ app }: Reader): readonly string[] {
  const { zones } = deriveClusterModel(app.questions.moment(), { follows: 'recovery' });
  return zones
    .flatMap(({ nodes }) => nodes)
    .filter(({ marks }) => marks?.includes('annulled'))
    .map(({ id }) => id);
}

function expectCaptionHolds({ app: { questions }, step, text }: Reader): void {
  const moment = questions.moment();
  expect(findRunMismatches(step.claim, moment), text).toEqual([]);
  const draw = questions.question!.createRenderer(estimateTextWidth);
  const display = { theme: 'light', shownUs: 0, rateUs: 1, reducedMotion: true } as const;
  for (const viewport of [createQuestionViewport(1_280, 720), createQuestionViewport(390, 844)]) {
    const picture = draw(moment, viewport, display);
    expect(findPictureMismatches(step, true, picture, moment), text).toEqual([]);
  }
}

it.each([
  [TWO, LOST, ['A1', 'A2']],
  [FOUR, SURVIVED, []],
  [COMMIT, COMMITTED, []],
])('“%s” ends in “%s”, and annuls records on %j', async (option, ending, annulledOn) => {
  const reader = await Reader.open('writer');
  await reader.choose(3);
  expect(optionLabels(await reader.reload())).toEqual([TWO, FOUR, COMMIT]);
  await reader.takeOption(option);
  const cuts: (readonly string[])[] = [];
  while (!reader.step.isAnswered) {
    expectCaptionHolds(reader);
    if (/cuts the log/.test(reader.text)) cuts.push(nodesWithAnnulledRecords(reader));
    await reader.next();
  }
  expectCaptionHolds(reader);
  expect(cuts).toEqual(annulledOn.length > 0 ? [annulledOn] : []);
  expect(nodesWithAnnulledRecords(reader)).toEqual(annulledOn);
  expect(reader.step.headline).toBe(ending);
  expect(reader.step.verdict?.text).toMatch(
    /^You were right: “It depends”\. This time: “[\w ]+”\.$/,
  );
});

it('plays each remaining ending with one press, and keeps count in the link', async () => {
  const reader = await Reader.open('writer', false);
  await reader.choose(1);
  await reader.readToEnd();
  expect(reader.text).toMatch(/on A1 and A2\. Two endings remain\.$/);
  expect(optionLabels(reader)).toEqual(['Seen: lost', FOUR, COMMIT]);
  await reader.takeOption(COMMIT);
  expect(reader.step.headline).toBe(COMMITTED);
  await reader.back();
  expect(reader.step.headline).toBe(LOST);
  await reader.takeOption(COMMIT);
  const friend = await reader.reload();
  expect(friend.text).toMatch(/^The write committed.* One ending remains\.$/);
  expect(optionLabels(friend)).toEqual(['Seen: lost', FOUR, 'Seen: committed']);
  await friend.takeOption(FOUR);
  expect(friend.text).toMatch(/^The write survived.* all three endings\.$/);
  await friend.takeOption('Seen: lost');
  expect(friend.step.headline).toBe(LOST);
  expect(nodesWithAnnulledRecords(friend)).toEqual(['A1', 'A2']);
  expect([...reader.vanished, ...friend.vanished]).toEqual([]);
});

it.each([
  [0, 'possible', '“It survives” can happen too. This time: “It is lost”.'],
  [1, 'right', 'You were right: “It is lost”.'],
  [2, 'wrong', 'You predicted “Half of it is applied”. Result: “It is lost”.'],
])('judges choice %i as %s when the write is lost', async (choice, kind, text) => {
  const reader = await Reader.open('writer');
  await reader.choose(choice);
  expect(await reader.verdict()).toEqual({ kind, text });
  expect(reader.app.store.getState().settings.misses).toHaveLength(kind === 'wrong' ? 1 : 0);
});

it('keeps a write with two copies if the reader spares its nodes', async () => {
  const reader = await Reader.open('writer');
  await reader.choose(3);
  await reader.takeOption(TWO);
  await reader.act('crash', 'C2');
  expect((await reader.readToEnd()).join()).not.toMatch(/cuts the log|annulled/);
  expect(reader.step.headline).toBe(SURVIVED);
  expect(optionLabels(reader)).toEqual([TWO, 'Seen: survived', COMMIT]);
});

describe('a released link, made after predicting “It is lost”', () => {
  it.each([
    ['beforeKills', /^The last write reached four segments/],
    ['cut', /^Recovery keeps the log up to LSN 1009\..*No disk has a later record/],
    ['commitRecord', /A transaction survives if its commit record is kept\.$/],
    ['promoted', /^Failover: R1 is promoted, and no commit is lost\./],
    ['nextWrite', /^R1 now writes to the same storage nodes\./],
  ] as const)('opens at %s, and leads to the end and back', async (step, text) => {
    const reader = await Reader.open('writer', true, RELEASED_LINKS[step]);
    expect(reader.text).toMatch(text);
    await reader.readToEnd();
    expect(reader.step.verdict).toEqual({
      kind: 'possible',
      text: '“It is lost” can happen too. This time: “It survives”.',
    });
    expect((await reader.readBack())[0]).toContain('What happens to it?');
  });
});
