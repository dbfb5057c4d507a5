import { expect, it } from 'vitest';
import { openLesson } from '../lessons/lesson.testkit.ts';
import { openTestQuestion } from './question-controller.testkit.ts';

/**
 * Several seeds are tested, because in some runs a read may complete before the user requests one.
 */
const SEEDS = [114, 1, 2, 3, 4, 5];

it.each(SEEDS)(
  'keeps writing after losing an AZ, and keeps reading after losing one more node, with seed %i',
  async (seed) => {
    const { caption, runAction, player, questions, openingDurationMs } =
      await openTestQuestion('zone');
    expect(openingDurationMs).toBe(0);
    player.open({ ...player.run(), seed }, player.position());
    expect(caption()).toMatchObject({
      id: 'zone.intro',
    });
    const { timeUs: zoneFailureUs } = player.position();

    expect(await runAction()).toBeLessThan(5_000);
    expect(caption()).toMatchObject({ id: 'zone.down', claim: { zoneDown: 'C' } });
    expect(questions.moment().write?.stages.at(-1)?.timeUs).toBeGreaterThan(zoneFailureUs);
    expect(questions.moment().group).toMatchObject({ healthy: 4, writesOk: true });

    expect(await runAction()).toBeLessThan(5_000);
    expect(caption()).toMatchObject({
      id: 'zone.plus-one',
      action: { label: 'Read all rows' },
    });
    const blockedWrite = questions.moment().write;
    expect(questions.moment().group.meter).toMatchObject({ acked: 3, durable: false });

    expect(await runAction()).toBeLessThan(5_000);
    expect(caption()).toMatchObject({ id: 'zone.reads-continue', claim: { missingSegments: 1 } });
    const { page, write, group } = questions.moment();
    const host = group.segments.find(({ id }) => id === page?.segment)?.host;
    expect(caption().claim).toMatchObject({ served: { node: host } });
    expect(player.view().flights.some((flight) => flight.kind === 'page')).toBe(true);
    expect(write).toEqual(blockedWrite);

    expect(await runAction()).toBeLessThan(6_000);
    expect(caption()).toMatchObject({ id: 'zone.write-commits', claim: { up: ['B2'] } });
    expect(questions.moment().write).toMatchObject({
      sinceUs: blockedWrite?.sinceUs,
      commitLsn: blockedWrite?.commitLsn,
    });
    expect(questions.moment().write?.stages).toHaveLength(5);
    expect(caption().action).toBeUndefined();
  },
);

it('updates its caption when the user kills and restarts other nodes', async () => {
  const { caption, runAction, playUntilPaused, questions } = await openTestQuestion('zone');
  await questions.act({ op: 'crash', target: 'A1' });
  playUntilPaused();
  expect(caption()).toMatchObject({ id: 'zone.nodes-up', claim: { liveSegments: 5 } });
  await runAction();
  expect(caption().id).toBe('zone.plus-one');
  await questions.act({ op: 'restore-zone', az: 'C' });
  expect(playUntilPaused()).toBeLessThan(6_000);
  expect(caption()).toMatchObject({ id: 'zone.nodes-up', claim: { liveSegments: 5 } });
});

it('continues when the zone that holds the writer fails', async () => {
  const { caption, runAction, playUntilPaused, questions } = await openTestQuestion('zone');
  await questions.act({ op: 'crash-zone', az: 'A' });
  playUntilPaused();
  expect(caption()).toMatchObject({ id: 'zone.down', claim: { zoneDown: 'A' } });
  expect(caption().action?.label).toBe('Kill C2 too');
  await runAction();
  expect(questions.moment().group).toMatchObject({ healthy: 3, writesOk: false });
});

it('shows a page in flight with reduced motion', async () => {
  const { caption, runAction, player } = await openTestQuestion('zone', true);
  for (const label of ['Kill AZ C', 'Kill B2 too', 'Read all rows']) {
    expect(caption().action?.label).toBe(label);
    await runAction();
  }
  expect(caption()).toMatchObject({ id: 'zone.reads-continue', claim: { missingSegments: 1 } });
  const { flights, timeUs } = player.view();
  const page = flights.find(({ kind }) => kind === 'page');
  expect(page?.sentUs).toBeLessThan(timeUs);
  expect(page?.dueUs).toBeGreaterThan(timeUs);
});

it.each(['A1 B1', 'B1 B2', 'A1 A2 B1 B2'])(
  'ends once writes resume, after the reader has killed %s',
  async (targets) => {
    const reader = await openLesson('#q=zone');
    for (const target of targets.split(' '))
      await reader.press(() => reader.app.questions.guide.act({ op: 'crash', target }));
    await reader.finish();
    expect(reader.app.questions.moment().group.writesOk).toBe(true);
  },
);
