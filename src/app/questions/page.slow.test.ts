import { expect, it } from 'vitest';
import { untilNote } from '../../lessons/kit/pause-conditions.ts';
import type { QuestionMoment } from '../../lessons/kit/question.ts';
import { getPageQuestionState } from '../../lessons/questions/page/page-state.ts';
import { segmentPageView } from '../../sim/aurora/view/view-segment-contents.ts';
import { millis } from '../../sim/engine/time.ts';
import { openTestQuestion } from './question-controller.testkit.ts';

const hostOf = ({ group }: QuestionMoment, segment: string): string | undefined =>
  group.segments.find(({ id }) => id === segment)?.host;

it('reconstructs a page from one segment’s log when a replica reads a row on it', async () => {
  const { caption, runToResult, openingDurationMs, questions } = await openTestQuestion('page');
  expect(openingDurationMs).toBeLessThan(5_000);
  expect(caption().id).toBe('page.old');
  expect(caption().action?.label).toBe('Read row 2000 on R1');
  const ms = await runToResult();
  expect(ms).toBeLessThan(5_000);
  expect(ms).toBeGreaterThan(2_000);
  expect(caption().id).toBe('page.reconstructed');
  expect(caption().isAnswered).toBeFalsy();
  expect(questions.moment().page).toMatchObject({ segment: '0/c', recordCount: 3 });

  expect(await runToResult()).toBeLessThan(5_000);
  expect(caption().id).toBe('page.cache-lost');
  expect(await runToResult()).toBeLessThan(5_000);
  expect(caption()).toMatchObject({
    id: 'page.cache-hit',
    isAnswered: true,
  });
  const answers = [...questions.moment().eventsNewestFirst()].flatMap(({ notes }) =>
    notes.filter(({ type }) => type === 'page-answered'),
  );
  expect(answers[0]).toMatchObject({ segment: '0/c', hit: true, applied: 0 });
});

it('continues after the preferred storage node and the replica fail', async () => {
  const { caption, runToResult, playUntilPaused, questions } = await openTestQuestion('page');
  const { headline } = caption();
  await questions.act({ op: 'crash', target: 'B1' });
  playUntilPaused();
  expect(caption()).toMatchObject({
    id: 'page.node-down',
    claim: { down: ['B1'], liveSegments: { min: 5 } },
  });
  expect(await runToResult()).toBeLessThan(5_000);
  expect(caption().claim?.served).toEqual({ node: 'B2', appliedRedo: true });
  await questions.act({ op: 'crash', target: 'R1' });
  playUntilPaused();
  expect(caption().id).toBe('page.replica-down');
  expect(await runToResult()).toBeLessThan(5_000);
  expect(caption().action?.label).toBe('Read the row again');
  expect(headline).not.toBe(caption().headline);
});

it.each([1, 2, 3, 4, 5, 6])('shows accurate captions with seed %i', async (seed) => {
  const { caption, playUntilPaused, player, questions } = await openTestQuestion('page');
  player.open({ ...player.run(), seed }, { timeUs: 50_000, n: 0 });
  await player.settled();
  questions.resume({ kind: 'question', lesson: 'page' }, questions.question);
  let hasBuilt = false;
  for (let pages = 0; pages < 6; pages++) {
    const { nextRead } = getPageQuestionState(questions.moment());
    if (!nextRead) break;
    const before = player.count();
    // The suggested action would restart the replica after the first read.
    const until = untilNote('replied', millis(5));
    await questions.runAction({ label: 'Read', acts: [nextRead.readAct], until });
    playUntilPaused();
    const notes = [...questions.moment().eventsNewestFirst()]
      .slice(0, player.count() - before)
      .flatMap((event) => event.notes);
    const base = notes.find((note) => note.type === 'page-base' && note.instance === 'R1');
    if (base?.type !== 'page-base') throw new Error('no segment served the page');
    const host = hostOf(questions.moment(), base.segment);
    const isBuilt = base.records.length > 0;
    expect(caption().claim?.served).toEqual({ node: host, appliedRedo: isBuilt });
    hasBuilt ||= isBuilt;
    expect(Boolean(caption().isAnswered)).toBe(pages > 0 && hasBuilt);
    if (!isBuilt) continue;
    const { page } = base;
    const [served, others] = questions.moment().inspect((world) => {
      const six = questions
        .moment()
        .group.segments.map(({ id }) => segmentPageView(world, id, page));
      return [segmentPageView(world, base.segment, page), six];
    });
    expect(served.laterRecords.length).toBeGreaterThan(0);
    // The page was reconstructed for this read: the other segments hold the same old page and redo
    // records, but have not applied the records.
    const same = others.filter((other) => other.materialized.lsn === other.stored.lsn);
    expect(same.length).toBeGreaterThanOrEqual(4);
    for (const { stored, laterRecords } of same)
      expect({ stored, later: laterRecords }).toEqual({
        stored: served.stored,
        later: served.laterRecords,
      });
  }
});
