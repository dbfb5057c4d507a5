import { describe, expect, it } from 'vitest';
import { createTimeline } from '../../scenario/open.ts';
import type { Run } from '../../scenario/run.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import { seconds } from '../../sim/engine/time.ts';
import { openTestQuestion } from './question-controller.testkit.ts';

/** Simulates the run independently of the player and returns its notes with their times. */
function notesOf(run: Run, untilUs: number) {
  const timeline = createTimeline(run);
  const found: { readonly timeUs: number; readonly note: AuroraNote }[] = [];
  while ((timeline.nextUs() ?? Number.POSITIVE_INFINITY) <= untilUs) {
    const event: AuroraEvent | null = timeline.stepForward();
    if (!event) break;
    const { timeUs, notes } = event;
    for (const note of notes) found.push({ timeUs, note });
  }
  return found;
}

describe('a lost segment', () => {
  it('is rebuilt from a peer', async () => {
    const { caption, runToResult, openingDurationMs, player } = await openTestQuestion('repair');
    expect(openingDurationMs).toBeLessThan(5_000);
    expect(caption()).toMatchObject({ action: { label: 'Kill A2' } });
    expect(caption().isAnswered).toBeUndefined();

    expect(await runToResult()).toBeLessThan(5_000);
    expect(caption()).toMatchObject({
      id: 'repair.copying',
      claim: { showsCopying: { from: 'C1', to: 'A3' } },
    });
    expect(caption().isAnswered).toBeUndefined();
    const [group] = player.view().groups;
    expect(group?.writeText).toBe('4/6 of abcdef AND 4/6 of acdefg');

    expect(await runToResult()).toBeLessThan(5_000);
    expect(caption()).toMatchObject({
      id: 'repair.copied',
      claim: { copied: { from: ['C1'], to: 'A3' }, repairSeconds: 8, gossiped: { from: 'C1' } },
      isAnswered: true,
    });
    expect(caption().action).toBeUndefined();
  });

  it('is not replaced if its node restarts before the copy finishes', async () => {
    const { caption, runToResult, player, questions, playUntilPaused } =
      await openTestQuestion('repair');
    await runToResult();
    await questions.act({ op: 'restore', target: 'A2' });
    playUntilPaused();
    while (caption().id !== 'repair.kept') await runToResult();
    expect(player.view().groups[0]?.writeText).toBe('4/6 of abcdef');
    expect(await runToResult()).toBeLessThan(5_000);
    expect(caption()).toMatchObject({
      id: 'repair.copied',
      claim: { copied: { to: 'A3' }, repairSeconds: 8 },
    });
  });

  it('is rebuilt from another peer if the first source also fails', async () => {
    const { caption, runToResult, questions, playUntilPaused, player } =
      await openTestQuestion('repair');
    await runToResult();
    await questions.act({ op: 'crash', target: 'C1' });
    playUntilPaused();
    expect(caption()).toMatchObject({ id: 'repair.source-down', claim: { down: ['C1'] } });
    expect(player.view().groups[0]?.places[1]?.replacement?.percent).toBeGreaterThan(60);
    await runToResult();
    expect(player.view().groups[0]?.places[1]?.segment).toBe('0/g@A3');
  });

  it('stays in place if its node restarts immediately', async () => {
    const { caption, runAction, questions, playUntilPaused } = await openTestQuestion('repair');
    await questions.act({ op: 'crash', target: 'B1' });
    playUntilPaused();
    expect(caption()).toMatchObject({ id: 'repair.unresponsive', claim: { unreachable: ['B1'] } });
    await questions.act({ op: 'restore', target: 'B1' });
    playUntilPaused();
    if (caption().id === 'repair.restarting') await runAction();
    expect(caption()).toMatchObject({ id: 'repair.kept', claim: { members: ['B1'] } });
  });

  it.each([
    [114, 'A2', 'C1'],
    [7, 'B1', 'C2'],
  ])(
    'is rebuilt in the stated time without delaying writes: seed %i, %s',
    async (seed, dead, source) => {
      const { caption, player, questions, playUntilPaused, runAction } =
        await openTestQuestion('repair');
      player.open({ ...player.run(), seed }, player.position());
      await questions.act({ op: 'crash', target: dead });
      playUntilPaused();
      if (caption().action?.label === 'Continue') await runAction();
      expect(caption()).toMatchObject({
        id: 'repair.copying',
        claim: { showsCopying: { from: source, to: `${dead[0]}3` } },
      });
      await runAction();
      expect(caption()).toMatchObject({
        id: 'repair.copied',
        claim: { copied: { from: [source], to: `${dead[0]}3` }, repairSeconds: 8 },
      });
      const notes = notesOf(player.run(), seconds(11));
      const at = (type: AuroraNote['type']) => notes.find(({ note }) => note.type === type)?.timeUs;
      const parts = notes.flatMap(({ note }) => (note.type === 'copied' ? [note.source] : []));
      expect(new Set(parts).size).toBe(1);
      const tookUs = (at('hydrated') ?? 0) - (at('host-chosen') ?? 0);
      expect(Math.round(tookUs / seconds(1))).toBe(8);
      const waits = notes.flatMap(({ note }) =>
        note.type === 'commit-returned' ? [note.waitedUs] : [],
      );
      expect(waits.length).toBeGreaterThan(100);
      expect(Math.max(...waits)).toBeLessThan(5_000);
    },
  );
});
