import { expect, it } from 'vitest';
import { locateLastInsertedRow } from '../../lessons/questions/row/row-location.ts';
import { segmentPageView } from '../../sim/aurora/view/view-segment-contents.ts';
import { findRowInLeaf } from '../../sim/database/reads/tree.ts';
import { openTestQuestion } from './question-controller.testkit.ts';

/**
 * Opens the row question, with helpers to type into its text field and to locate the inserted row.
 */
async function openRowQuestion() {
  const question = await openTestQuestion('row');
  const { questions, caption, playUntilPaused } = question;
  const type = async (text: string): Promise<number> => {
    const field = caption().inputs?.[0];
    if (field?.kind !== 'text') throw new Error('the caption has no text field');
    await questions.runAction(field.actionFor(text));
    return playUntilPaused() + (await question.runToResult());
  };
  return { ...question, type, found: () => locateLastInsertedRow(questions.moment()) };
}

it('traces a row to its page, its protection group, and six storage nodes', async () => {
  const { openingDurationMs, caption, runToResult, found: locateRow } = await openRowQuestion();
  expect(openingDurationMs).toBe(0);
  expect(caption().headline).toBe('Type a word to insert it as a row.');
  expect(locateRow()).toBeNull();
  expect(await runToResult()).toBeLessThan(5_000);
  const row = locateRow();
  expect(row?.holders).toHaveLength(6);
  const { no = 0 } = row?.leaf ?? {};
  const { id, firstPage = 0, lastPage = 0 } = row?.group ?? {};
  expect(firstPage <= no && no <= lastPage).toBe(true);
  expect(caption()).toMatchObject({
    headline: `On page\u00a0${no}, in protection group ${id}, on six storage nodes.`,
    detail: expect.stringContaining(`PG ${id} holds pages ${firstPage} to ${lastPage}.`),
    isAnswered: true,
  });
});

it('stores any typed text unchanged', async () => {
  const { type, found: locateRow, caption } = await openRowQuestion();
  const words = [
    "it's",
    '"; DROP TABLE orders',
    '🦋🦋',
    '',
    ' ',
    'Ärger',
    'x'.repeat(40),
    'tea',
    'tea',
  ];
  for (const word of words) {
    await type(word);
    const row = locateRow();
    expect(row && findRowInLeaf(row.leaf, row.key)?.values[1]).toBe(word);
    expect(caption().isAnswered).toBe(true);
  }
});

it('puts words with different initial letters on different pages and in different groups', async () => {
  const { type, found: locateRow } = await openRowQuestion();
  const groups = new Set<number | undefined>();
  for (const word of ['apple pie', 'garden gate', 'moonlight', 'quilt']) {
    await type(word);
    groups.add(locateRow()?.group.id);
    const words = locateRow()?.leaf.body.rows.map(({ values }) => String(values[1])) ?? [];
    expect(words).toEqual(words.toSorted());
  }
  expect(groups.size).toBe(4);
});

it('reports how many nodes hold the row when one is down', async () => {
  const { type, questions, playUntilPaused, caption } = await openRowQuestion();
  await questions.act({ op: 'crash', target: 'B1' });
  playUntilPaused();
  await type('tea');
  expect(caption().headline).toMatch(/on five storage nodes\.$/);
  expect(caption().detail).toContain('B1 is down');
});

it.each([1, 2, 3])(
  'finds the row on every segment reported to hold it, with seed %i',
  async (seed) => {
    const { type, found: locateRow, questions, player } = await openRowQuestion();
    player.open({ ...player.run(), seed }, player.position());
    await type('kite');
    const row = locateRow();
    expect(row?.holders).toHaveLength(6);
    for (const { id } of row?.holders ?? []) {
      const { laterRecords } = questions
        .moment()
        .inspect((world) => segmentPageView(world, id, row?.leaf.no ?? 0));
      const keys = laterRecords.map(({ delta }) =>
        delta.kind === 'put-row' ? delta.row.key : null,
      );
      expect(keys).toContain(row?.key);
    }
  },
);

it('has no caption while writes are blocked', async () => {
  const { questions, playUntilPaused } = await openRowQuestion();
  for (const target of ['A1', 'B1', 'C1']) {
    await questions.act({ op: 'crash', target });
    playUntilPaused();
  }
  expect(questions.caption()).toBeNull();
});
