import { expect, it } from 'vitest';
import { locateLastWrittenRow } from '../../lessons/questions/row/row-location.ts';
import { segmentPageView } from '../../sim/aurora/view/view-segment-contents.ts';
import { findRowInLeaf } from '../../sim/database/reads/tree.ts';
import { START_POSITION } from '../../sim/engine/time.ts';
import { openTestQuestion } from './question-controller.testkit.ts';

/**
 * Opens the row question, with helpers to type into its text field and to locate the inserted row.
 */
async function openRowQuestion(reducedMotion = false) {
  const question = await openTestQuestion('row', reducedMotion);
  const { questions, caption, playUntilPaused } = question;
  const type = async (text: string): Promise<void> => {
    const field = caption().inputs?.[0];
    if (field?.kind !== 'text') throw new Error('the caption has no text field');
    await questions.runAction(field.actionFor(text));
    playUntilPaused();
    if (caption().action?.label === 'Next step') await question.runAction();
  };
  /** Takes the suggested actions until the question is answered, and returns the headlines. */
  const finish = async (): Promise<readonly string[]> => {
    const headlines = [caption().headline];
    while (!caption().isAnswered) {
      expect(headlines.length).toBeLessThan(15);
      await question.runAction();
      headlines.push(caption().headline);
    }
    return headlines;
  };
  return { ...question, type, finish, found: () => locateLastWrittenRow(questions.moment()) };
}

it('traces a row to its page, its protection group, and six storage nodes', async () => {
  const { openingDurationMs, caption, runToResult, found: locateRow } = await openRowQuestion();
  expect(openingDurationMs).toBe(0);
  expect(caption().headline).toBe('Insert a word as a row.');
  expect(locateRow()).toBeNull();
  expect(await runToResult()).toBeLessThan(5_000);
  const row = locateRow();
  expect(row?.holders).toHaveLength(6);
  const { no = 0 } = row?.leaf ?? {};
  const { id, firstPage = 0, lastPage = 0 } = row?.group ?? {};
  expect(firstPage <= no && no <= lastPage).toBe(true);
  expect(caption()).toMatchObject({
    headline: `On page\u00a0${no}, in protection group ${id}, on six storage nodes.`,
    detail: expect.stringContaining(`PG ${id} holds pages ${firstPage} to ${lastPage},`),
  });
});

it('stores any typed text unchanged', async () => {
  const { type, finish, found: locateRow, caption } = await openRowQuestion(true);
  await finish();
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
  const { type, finish, found: locateRow } = await openRowQuestion(true);
  await finish();
  const groups = new Set<number | undefined>();
  for (const word of ['eagle owl', 'garden gate', 'teapot', 'yogurt pot']) {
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

it.each(['apple', 'kite', 'zzz'])(
  'sends the redo of “%s” to six of twelve nodes, and the next row’s to the other six',
  async (word) => {
    const { type, runAction, player, caption, found: locateRow } = await openRowQuestion(true);
    /** Returns the storage nodes to which the writer has sent any message since `from`. */
    const recipients = (from = START_POSITION) => {
      const segments = player.view().groups.flatMap((group) => group.segments);
      const addressed = player
        .events(from, player.position())
        .flatMap(({ envelope }) => (envelope.from === 'W' ? envelope.to : []));
      const hosts = addressed.flatMap((to) => segments.find(({ id }) => id === to)?.host ?? []);
      return [...new Set(hosts)].sort();
    };
    await type(word);
    await runAction();
    expect(locateRow()?.word).toBe(word);
    expect(caption().detail).toContain('The writer sends the other six nothing.');
    const [first, at] = [recipients(), player.position()];
    expect(first).toEqual(locateRow()?.group.segments.map(({ host }) => host));
    await runAction();
    const second = recipients(at);
    expect(second).toHaveLength(6);
    expect(new Set([...first, ...second]).size).toBe(12);
  },
);

it('shows a failure and two databases before it counts as answered', async () => {
  const { finish } = await openRowQuestion(true);
  expect((await finish()).slice(3).map((text) => text.replaceAll('\u00a0', ' '))).toEqual([
    'Your row’s redo goes to six of the 12 storage nodes.',
    'This row’s redo goes to another six nodes.',
    'A1 is down. That affects only PG 0 and PG 2.',
    'Several databases share the same segments.',
    'The write to blog goes to PG 0.',
    'The write to shop goes to the same segments.',
  ]);
});

it.each([
  [['A1'], 'A1 and A2 are down. That affects only PG\u00a00 and PG\u00a02.'],
  [['A1', 'B1'], 'A1, A3, and B1 are down. That affects every group.'],
  [['A1', 'B1', 'A3', 'B3'], 'A1 is down. That affects only PG\u00a00 and PG\u00a02.'],
])(
  'suggests no kill that would block writes after the user has killed %j',
  async (own, headline) => {
    const { type, runAction, questions, playUntilPaused, finish } = await openRowQuestion(true);
    await type('tea');
    await runAction();
    for (const target of own) {
      await questions.act({ op: 'crash', target });
      playUntilPaused();
    }
    expect(await finish()).toContain(headline);
  },
);
