import { expect, it } from 'vitest';
import { deriveClusterModel } from '../../../analysis/cluster/cluster-model.ts';
import { questionViewportInWindow } from '../../../graphics/scene/lesson-diagrams/window.testkit.ts';
import { estimateTextWidth } from '../../../graphics/scene/measure.testkit.ts';
import { findPictureMismatches } from '../caption-claims/picture.testkit.ts';
import { findRunMismatches } from '../caption-claims/run-checks.testkit.ts';
import { Reader } from './reader.testkit.ts';

const [TWO, FOUR, COMMIT] = [
  'Crash at two copies',
  'Crash at four copies',
  'Crash after the commit',
];
const [LOST, SURVIVED, COMMITTED] = ['writer.lost', 'writer.survived', 'writer.committed'];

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
  for (const viewport of [
    questionViewportInWindow(1_280, 720),
    questionViewportInWindow(390, 844),
  ]) {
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
    expect(reader.step.verdict).toBeFalsy();
    if (reader.step.id === 'writer.cut') cuts.push(nodesWithAnnulledRecords(reader));
    await reader.next();
  }
  expectCaptionHolds(reader);
  expect(cuts).toEqual(annulledOn.length > 0 ? [annulledOn] : []);
  expect(nodesWithAnnulledRecords(reader)).toEqual(annulledOn);
  expect(reader.step.id).toBe(ending);
  expect(reader.step.verdict?.text).toMatch(
    /^You were right: “It depends”\. This time: “[\w ]+”\.$/,
  );
});

it('plays each remaining ending with one press, and keeps count in the link', async () => {
  const reader = await Reader.open('writer', false);
  await reader.choose(1);
  await reader.readToEnd();
  expect(reader.step.claim?.valueRead).toBe('book');
  expect(optionLabels(reader)).toEqual(['Seen: discarded', FOUR, COMMIT]);
  await reader.takeOption(COMMIT);
  expect(reader.step.id).toBe(COMMITTED);
  await reader.back();
  expect(reader.step.id).toBe(LOST);
  await reader.takeOption(COMMIT);
  const friend = await reader.reload();
  expect(friend.step).toMatchObject({ id: COMMITTED, claim: { valueRead: 'hello' } });
  expect(optionLabels(friend)).toEqual(['Seen: discarded', FOUR, 'Seen: committed']);
  await friend.takeOption(FOUR);
  expect(friend.step).toMatchObject({ id: SURVIVED, claim: { valueRead: 'hello' } });
  await friend.takeOption('Seen: discarded');
  expect(friend.step.id).toBe(LOST);
  expect(nodesWithAnnulledRecords(friend)).toEqual(['A1', 'A2']);
  expect([...reader.vanished, ...friend.vanished]).toEqual([]);
});

it.each([
  [0, 'possible', 'This time: “It is discarded”. With other timing, you would be right.'],
  [1, 'right', 'You were right: “It is discarded”.'],
  [2, 'wrong', 'You predicted “Half of it is applied”. Result: “It is discarded”.'],
])('judges choice %i as %s when the write is discarded', async (choice, kind, text) => {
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
  await reader.readToEnd();
  expect(reader.ids).not.toContain('writer.cut');
  expect(reader.step.id).toBe(SURVIVED);
  expect(optionLabels(reader)).toEqual([TWO, 'Seen: survived', COMMIT]);
});
