import { expect, it } from 'vitest';
import { questionViewportInWindow } from '../../graphics/scene/lesson-diagrams/window.testkit.ts';
import { estimateTextWidth } from '../../graphics/scene/measure.testkit.ts';
import { writeWordAct } from '../../lessons/captions/stepper/word-acts.ts';
import { untilCommits } from '../../lessons/kit/pause-conditions.ts';
import { currentWriter } from '../../status/components/nodes.ts';
import { openTestQuestion } from './question-controller.testkit.ts';

/** Opens the question, and kills the writer in the picture. Four segments still get the write. */
async function openWithWriterDown(reducedMotion = false) {
  const question = await openTestQuestion('writer', reducedMotion);
  await question.questions.act({ op: 'crash', target: 'W' });
  expect(question.playUntilPaused()).toBeLessThan(3_000);
  return question;
}

it('loses no commit when the writer crashes, and continues on the promoted replica', async () => {
  const { caption, runToResult, openingDurationMs, player, questions, playUntilPaused } =
    await openWithWriterDown();
  expect(openingDurationMs).toBeLessThan(5_000);
  expect(caption().action?.label).toBe('Kill A1 and A2');
  expect(await runToResult()).toBeLessThan(6_000);
  expect(caption().id).toBe('writer.kept');
  expect(caption().leadIn?.[0]?.claim).toMatchObject({ recoveredVcl: 1009, showsCount: 4 });
  expect(caption().leadIn?.[0]?.detail).toMatch(/1006.*A1 and A2/);
  expect(player.view().groups[0]?.segments.map(({ scl }) => scl)).toEqual([
    1009, 1009, 1009, 1006, 1009, 1006,
  ]);
  expect(caption().isAnswered).toBeUndefined();
  expect(await runToResult()).toBeLessThan(5_000);
  expect(currentWriter(player.view())?.id).toBe('R1');
  expect(caption()).toMatchObject({ id: 'writer.promoted', leadIn: [{ claim: { epoch: 2 } }] });
  expect(caption().detail).toMatch(/18 seconds.*restart R1.*DNS/);
  await runToResult();
  expect(caption()).toMatchObject({
    id: 'writer.survived',
    claim: { valueRead: 'hello' },
    isAnswered: true,
  });
  expect(questions.moment().lostCommitCount).toBe(0);
  await questions.runAction({
    label: '',
    acts: [writeWordAct(1_000, 'tea 2', 'R1')],
    until: untilCommits(1, 20_000),
  });
  playUntilPaused();
  expect(caption().id).toBe('writer.next-write');
});

it('kills only the clicked node, although the suggested action kills two', async () => {
  const { caption, player, questions, playUntilPaused } = await openWithWriterDown();
  expect(caption().action?.label).toBe('Kill A1 and A2');
  await questions.act({ op: 'crash', target: 'A2' });
  playUntilPaused();
  expect(
    player
      .view()
      .hosts.filter(({ state }) => state === 'down')
      .map(({ id }) => id),
  ).toEqual(['A2']);
});

it('lets the user act while the previous action is still playing', async () => {
  const { caption, player, questions, frames, playUntilPaused } = await openTestQuestion('writer');
  await questions.act({ op: 'crash', target: 'W' });
  playUntilPaused();
  const { action } = caption();
  if (!action) throw new Error('the caption has no action');
  void questions.runAction(action);
  frames.advance(100);
  const rateUs = player.rateUs();
  await questions.act({ op: 'restore', target: 'W' });
  frames.advance(100);
  expect(player.rateUs()).not.toBe(rateUs);
  expect(playUntilPaused()).toBeLessThan(6_000);
  expect(caption().id).toBe('writer.recovered');
});

it('describes the logs after the user’s own kills, and again from the link', async () => {
  const { caption, runToResult, player, reload } = await openTestQuestion('writer', true);
  player.intervene({ op: 'crash', target: 'W' });
  player.intervene({ op: 'crash', target: 'C1' });
  player.intervene({ op: 'restore', target: 'W' });
  player.stepTo(({ notes }) => notes.some(({ type }) => type === 'recovery-points'));
  await player.settled();
  expect(caption().leadIn?.[0]?.claim).toMatchObject({ recoveredVcl: 1009, showsCount: 5 });
  expect((await reload()).caption().detail).toBe(caption().detail);
  await runToResult();
  expect(caption().id).toBe('writer.recovered');
});

it('returns to the moment before the crash on Undo', async () => {
  const { caption, player, questions, playUntilPaused } = await openTestQuestion('writer');
  const before = [player.position(), caption().headline];
  await questions.act({ op: 'crash', target: 'W' });
  playUntilPaused();
  questions.undo();
  playUntilPaused();
  expect([player.position(), caption().headline]).toEqual(before);
});

it('marks what each rule of recovery is about', async () => {
  const { runToResult, questions } = await openWithWriterDown(true);
  await runToResult();
  const draw = questions.question!.createRenderer(estimateTextWidth);
  const display = { theme: 'light', shownUs: 0, rateUs: 1, reducedMotion: true } as const;
  const labels = [0, 1].map((leadInIndex) =>
    draw({ ...questions.moment(), leadInIndex }, questionViewportInWindow(390, 844), display)
      .scene.actors.flatMap((item) => (item.kind === 'text' ? item.text : []))
      .filter((text) => /4th|VCL:|new V|commit record/.test(text)),
  );
  expect(labels).toEqual([
    ['VCL: 1009', '4th highest: 1006'],
    ['commit record, kept by the new VDL: 1009'],
  ]);
});
