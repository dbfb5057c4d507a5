import { expect, it } from 'vitest';
import { totalBytes, trafficIn } from '../../graphics/scene/lesson-diagrams/write-traffic.ts';
import { simulateTraffic } from '../../lessons/story/only-log/traffic.ts';
import { currentWriter } from '../../status/components/nodes.ts';
import { openLesson } from '../lessons/lesson.testkit.ts';
import { openTestQuestion } from './question-controller.testkit.ts';

type TestQuestion = Awaited<ReturnType<typeof openTestQuestion>>;

const SEEDS = [114, 1, 2, 3, 4, 5];

/** Opens the write question with the given seed. */
async function openWithSeed(seed: number): Promise<TestQuestion> {
  const question = await openTestQuestion('write');
  const { player } = question;
  player.open({ ...player.run(), seed }, player.position());
  return question;
}

/** Returns the notes for all redo batches sent at or after `timeUs`. */
const sentSince = ({ player }: TestQuestion, timeUs: number) =>
  Array.from({ length: player.count() }, (_, i) => player.eventAt(i + 1)).flatMap((event) =>
    event && event.timeUs >= timeUs ? event.notes.filter(({ type }) => type === 'batch-sent') : [],
  );

const COMMITTED = 'write.committed';

/** Takes the suggested actions up to the answer, and returns the captions' IDs on the way. */
async function idsUntilAnswer({ caption, runAction }: TestQuestion): Promise<string[]> {
  const ids: string[] = [];
  while (!caption().isAnswered) {
    expect(ids.length).toBeLessThan(12);
    await runAction();
    ids.push(caption().id);
  }
  return ids;
}

it.each(SEEDS)('sends redo records, but no pages, to six segments, with seed %i', async (seed) => {
  const question = await openWithSeed(seed);
  const { caption, runAction, player, questions, openingDurationMs } = question;
  expect(openingDurationMs).toBe(0);
  const { timeUs } = player.position();
  expect(caption()).toMatchObject({ id: 'write.ready' });
  expect(caption().isAnswered).toBeUndefined();

  expect(await runAction()).toBeLessThan(5_000);
  expect(caption().id).toBe('write.traffic');
  const fromWriter = player.view().flights.filter(({ from, to }) => from === 'W' && to !== 'R1');
  expect(fromWriter.map(({ kind }) => kind)).toEqual(Array(6).fill('redo'));
  const bytes = sentSince(question, timeUs).reduce(
    (sum, note) => sum + (note.type === 'batch-sent' ? note.bytes : 0),
    0,
  );
  expect(caption().claim?.bytesSent).toBe(bytes);

  expect(await runAction()).toBeLessThan(5_000);
  const host = caption().claim?.storedOn?.[0];
  const { group, write } = questions.moment();
  const holder = group.segments.find((segment) => segment.host === host);
  expect(holder?.scl).toBe(write?.commitLsn);

  expect(await runAction()).toBeLessThan(5_000);
  expect(caption().id).toBe('write.only-in-log');
  expect(questions.moment().group.meter?.durable).toBe(true);

  expect(await runAction()).toBeLessThan(5_000);
  expect(caption()).toMatchObject({
    claim: { rowOnDisk: { node: host, isSaved: true } },
    isAnswered: true,
  });
  // The write's three records are the only ones that the picture can show as discarded.
  const collected = player
    .events()
    .flatMap(({ notes }) => notes.filter(({ type }) => type === 'collected'));
  expect(collected.at(-1)).toMatchObject({ records: 3, floor: write?.commitLsn });
});

it('compares the traffic that the sizes of the blocks and records add up to', () => {
  const { mysql, aurora } = simulateTraffic('hello');
  // Redo, binlog and checkpoint take a sector each. The row's page and the undo page are written twice.
  expect(mysql.map((disk) => totalBytes([disk]))).toEqual(Array(4).fill(3 * 512 + 2 * 2 * 16_384));
  // Only the redo log and the binlog precede MySQL's commit.
  expect(totalBytes(trafficIn(mysql, 'before'))).toBe(4 * 2 * 512);
  expect(totalBytes(trafficIn(aurora, 'after'))).toBe(0);
  expect(aurora.map((disk) => disk.map(({ kind }) => kind))).toEqual(
    Array(6).fill(['log', 'log', 'log']),
  );
  expect(totalBytes(simulateTraffic('hello!').aurora) - totalBytes(aurora)).toBe(6);
});

it('reports how many nodes are up, and blocks a write without a quorum', async () => {
  const question = await openTestQuestion('write');
  const { caption, runAction, playUntilPaused, questions } = question;
  const kill = async (target: string): Promise<void> => {
    await questions.act({ op: 'crash', target });
    expect(playUntilPaused()).toBeLessThan(5_000);
  };
  await kill('A1');
  expect(caption().claim?.liveSegments).toBe(5);
  await kill('A2');
  await runAction();
  await kill('B1');
  expect(questions.moment().group.meter?.durable).toBe(false);
  while (caption().action?.label === 'Next step') await runAction();
  expect(caption().id).toBe('step.stuck-on-acks');
  expect(await idsUntilAnswer(question)).toEqual(
    expect.arrayContaining([COMMITTED, 'write.page-old']),
  );
});

it('follows the write through a failover, and Undo returns to the kill', async () => {
  const { caption, runAction, questions } = await openTestQuestion('write');
  await runAction();
  const before = caption().headline;
  await questions.act({ op: 'crash', target: 'W' });
  expect(caption().id).toBe('failover.writer-down');
  for (let k = 0; k < 3; k++) await runAction();
  expect(caption().id).toBe('failover.write-survived');
  questions.undo();
  expect(caption().headline).toBe(before);
});

it('sends the write to the promoted replica after a failover', async () => {
  const question = await openTestQuestion('write');
  const { playUntilPaused, questions, player } = question;
  await questions.act({ op: 'crash', target: 'W' });
  playUntilPaused();
  expect(currentWriter(player.view())?.id).toBe('R1');
  expect(await idsUntilAnswer(question)).toContain(COMMITTED);
});

/** Release 0.1.0 made links like this one, to a run on which this question worked out a VDL. */
const GAPS_LINK =
  '#v1.d.dZdNDoIwEIWvMgcw_qFeRHeuVFpsolYpRjckXsPreRLfTAsCrRsT8_V1phTKR3JMVzRFU1vSFF2bJ51s4ehhqiMVO0hha6Gbo6KLqtizMAa-Q86eFe13FYTPkdVUqtzih93NjUAJF4acKsSkPq-3nzo3WquScGaaExVow1xJQ76cDOeaY__mCAsKjursvTxwj6FAsxveQgfamiHX11aM-WlrQhe9EqCu3x_ZWPHFUGyLv9ilLdsmg-4BMp0cWPSAZoMMJ7JkQnMCaJjwVeCq_zJAkumi2QRHs6B5jKQ3oCxGKqBF1AQOTqBlso2cU0BRG6FDIGljcB1Wycn2nABKTCZ1gKI1hTpAsqZenfAg4UvDPz033DH-Lq_rLw&t=10.000ms.0&simple=1';

it('opens a published link to the run with gaps, and leads on to the lesson', async () => {
  const { app, caption, press } = await openLesson(GAPS_LINK);
  const { vcl, vdl } = app.player.view().volume;
  expect(vcl).toBeGreaterThan(vdl);
  expect(caption().id).toBe('write.gaps');
  await press(() => app.questions.runAction(caption().action!));
  expect(app.store.getState().lesson).toBe('vdl');
});
