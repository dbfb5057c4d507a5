import { describe, expect, it } from 'vitest';
import { clusterStatusCaption } from '../../lessons/kit/status-caption.ts';
import { findWordWrite, readWordAct } from '../../lessons/story/word-requests.ts';
import type { NoteOf } from '../../sim/aurora/notes/notes.ts';
import { findInstanceView } from '../../status/components/nodes.ts';
import { openTestQuestion } from './question-controller.testkit.ts';

type TestQuestion = Awaited<ReturnType<typeof openTestQuestion>>;

/** Returns every commit so far, oldest first. */
const commitsOf = ({ player }: TestQuestion) =>
  player
    .events()
    .flatMap(({ timeUs, notes }) =>
      notes
        .filter((note): note is NoteOf<'commit-returned'> => note.type === 'commit-returned')
        .map(({ lsn, waitedUs }) => ({ timeUs, lsn, waitedUs })),
    );

/** Returns the age of the oldest commit that is not yet visible on R1, or 0 if R1 is up to date. */
function replicaLagUs(question: TestQuestion): number {
  const { player } = question;
  const point = findInstanceView(player.view(), 'R1')?.readPoint ?? 0;
  const oldest = commitsOf(question).find(({ lsn }) => lsn > point);
  return oldest ? player.view().timeUs - oldest.timeUs : 0;
}

describe('the replica lag question', () => {
  it('pauses within five seconds, before showing its answer', async () => {
    const { openingDurationMs, caption } = await openTestQuestion('reader');
    expect(openingDurationMs).toBeLessThan(5_000);
    expect(caption().id).toBe('reader.ready');
    expect(caption().isAnswered).toBeFalsy();
  });

  it('lags, and is still behind the reader’s commit when the stale row reaches the client', async () => {
    const question = await openTestQuestion('reader');
    const { caption, runAction, player, questions } = question;
    await runAction();
    expect(replicaLagUs(question)).toBeGreaterThan(3_000);
    expect(caption().id).toBe('reader.committed');
    await runAction();
    expect(caption().id).toBe('reader.stale');
    expect(findInstanceView(player.view(), 'R1')?.readPoint).toBeLessThan(
      findWordWrite(questions.moment())!.commitLsn!,
    );
    await runAction();
    expect(caption()).toMatchObject({ id: 'reader.fresh', isAnswered: true });
    expect(replicaLagUs(question)).toBeLessThan(1_500);
  });

  it('makes the same run whether a press is played, skipped or not animated', async () => {
    const runs = [];
    for (const mode of ['played', 'skipped', 'reduced motion']) {
      const question = await openTestQuestion('reader', mode === 'reduced motion');
      const { guide } = question.questions;
      await guide.choose(2);
      if (mode === 'skipped') await guide.next(guide.mainAction());
      question.playUntilPaused();
      expect(guide.step(), mode).toMatchObject({
        caption: { id: 'reader.committed' },
        verdict: { kind: 'right' },
      });
      runs.push(question.player.run().interventions);
    }
    expect(runs.slice(1)).toEqual([runs[0], runs[0]]);
  });

  it('does not go on to the write if the reader pauses the slowdown', async () => {
    const { questions, frames, player } = await openTestQuestion('reader');
    await questions.guide.choose(2);
    frames.advance(16);
    player.pause();
    expect(player.run().interventions.at(-1)?.act.op).toBe('slow');
  });

  it('returns the word to a reader who only reads again', async () => {
    const { questions, caption, runAction } = await openTestQuestion('reader', true);
    await runAction();
    const ids = [];
    while (ids.length < 6 && !caption().isAnswered) {
      await questions.act(readWordAct('R1'));
      ids.push(caption().id);
    }
    expect([...new Set(ids)]).toEqual(['reader.stale', 'reader.fresh']);
  });

  it('keeps writing while a replica is down, and the replica catches up after a restart', async () => {
    const question = await openTestQuestion('reader');
    const { questions, caption, runAction, playUntilPaused } = question;
    const written = question.player.view().counters.commits;
    await questions.act({ op: 'crash', target: 'R1' });
    playUntilPaused();
    expect(caption().id).toBe('reader.down');
    expect(question.player.view().counters.commits).toBeGreaterThan(written);
    expect(await runAction()).toBeLessThan(5_000);
    expect(caption().id).toBe('reader.caught-up');
    expect(replicaLagUs(question)).toBeLessThan(1_500);
  });

  it.each([
    [['A1'], 'cluster.nodes-down', /1 of 6 unavailable/],
    [['A1', 'B1', 'C1'], 'cluster.writes-stop', /no write quorum/],
  ])('makes the consequence the subject after killing %s', async (victims, id, label) => {
    const { questions } = await openTestQuestion('reader', true);
    for (const target of victims) await questions.act({ op: 'crash', target });
    const caption = clusterStatusCaption(questions.moment());
    expect(caption?.id).toBe(id);
    expect(caption?.subject?.label).toMatch(label);
    for (const victim of victims) expect(caption?.subject?.parts).toContain(`machine:${victim}`);
  });

  it('answers a kill that comes before the prediction', async () => {
    const { questions } = await openTestQuestion('reader', true, '#q=reader');
    await questions.act({ op: 'crash', target: 'R1' });
    expect(questions.guide.step().caption?.detail).toMatch(/^Read replica R1 is down/);
  });

  it('accepts another action during playback', async () => {
    const { questions, frames, player, playUntilPaused } = await openTestQuestion('reader');
    await questions.act({ op: 'crash', target: 'W' });
    frames.advance(16);
    expect(player.isWaiting()).toBe(true);
    await questions.act({ op: 'restore', target: 'W' });
    playUntilPaused();
    expect(player.fault()).toBeNull();
  });
});
