import { describe, expect, it } from 'vitest';
import { compareWithMysql } from '../../scenario/comparison/compare.ts';
import { millis } from '../../sim/engine/time.ts';
import { openTestQuestion } from './question-controller.testkit.ts';

const msText = (us: number): string => `${(us / 1_000).toFixed(1)} ms`;

describe('the question of why Aurora is faster than mirrored MySQL', () => {
  it('shows each answer within five seconds', async () => {
    const { caption, runToResult, openingDurationMs } = await openTestQuestion('mysql');
    expect(openingDurationMs).toBe(0);
    expect(caption().id).toBe('mysql.intro');
    expect(caption().isAnswered).toBeUndefined();
    expect(await runToResult()).toBeLessThan(5_000);
    expect(caption()).toMatchObject({
      id: 'mysql.result',
      claim: { showsHops: 12 },
      action: { label: 'Slow down one disk' },
    });
    expect(caption().more?.join()).toMatch(/\b35\b.*Table 1/);
    expect(await runToResult()).toBeLessThan(5_000);
    expect(JSON.stringify(caption())).not.toContain('Table 1');
    expect(caption().isAnswered).toBe(true);
  });

  it.each([97, 1, 2, 3])(
    'reports the measured latencies of both systems (seed %i)',
    async (seed) => {
      const { player, caption, runToResult } = await openTestQuestion('mysql');
      player.open({ ...player.run(), seed }, player.position());
      // Allow extra time, because MySQL may have to read a page before its write starts.
      const measured = () => compareWithMysql(player.run(), player.position().timeUs + millis(60));

      await runToResult();
      const once = measured();
      expect([once.aurora.transactions, once.mysql.transactions]).toEqual([1, 1]);
      expect(once.mysql.synchronousHops).toBe(12);
      expect(once.mysql.commitUs.p50).toBeGreaterThan(2 * once.aurora.commitUs.p50);

      await runToResult();
      const { aurora, mysql } = measured();
      expect([aurora.transactions, mysql.transactions]).toEqual([2, 2]);
      const waits = player
        .events()
        .flatMap(({ notes }) => notes)
        .flatMap((note) => (note.type === 'commit-returned' ? [note.waitedUs] : []));
      const second = waits[1] ?? 0;
      expect(waits.length).toBe(2);
      expect(second).toBeLessThan(2_000);
      const both = [second, mysql.commitUs.p999].map(msText);
      expect(caption()).toMatchObject({ id: 'mysql.slow-result', claim: { showsText: both } });
    },
  );

  it('undoes to the previous comparison, then to the start', async () => {
    const { player, caption, runToResult } = await openTestQuestion('mysql');
    await runToResult();
    const { headline } = caption();
    await runToResult();
    player.undo();
    expect(caption().headline).toBe(headline);
    player.undo();
    player.undo();
    expect(caption().id).toBe('mysql.intro');
  });

  it('reports which system is still waiting during the commit', async () => {
    const { player, caption, runToResult } = await openTestQuestion('mysql');
    const { timeUs } = player.position();
    await runToResult();
    player.seek({ timeUs: timeUs + 300, n: 0 });
    expect(caption().id).toBe('mysql.writing');
    player.seek({ timeUs: timeUs + 4_000, n: 0 });
    expect(caption().id).toBe('mysql.aurora-first');
  });
});
