import { expect, it } from 'vitest';
import { labelRepeatsHeadline } from '../../../text/subject.testkit.ts';
import * as failover from '../library/failover.ts';
import * as gossip from '../library/gossip.ts';
import * as outage from '../library/outage.ts';
import { WRITE_OUTCOME } from '../library/outcome.ts';
import * as read from '../library/read.ts';
import * as repair from '../library/repair.ts';
import type { Step } from '../library/step.ts';
import * as write from '../library/write.ts';
import { formatCaption, formatData } from './format.testkit.ts';
import { findMissingWordings, sourcesIn } from './wordings.testkit.ts';

/** Returns the step's caption for the usual facts, and for each change to them. */
const vary = <Facts>(
  step: Step<Facts>,
  usual: NoInfer<Facts>,
  ...changes: Partial<NoInfer<Facts>>[]
) =>
  [usual, ...changes.map((change) => ({ ...usual, ...change }))].map((facts) => ({
    facts,
    caption: step.caption(facts),
  }));

const [word, node, page, copies] = ['tea', 'B1', 7, 6] as const;
const FOUR = ['A1', 'A2', 'B1', 'B2'];
const THREE = FOUR.slice(1);
const AT_REPLICA = { instance: 'R1', isReplica: true, node };
const AT_WRITER = { instance: 'W', isReplica: false };
const PROMOTED = { writer: 'R1', isRestart: false };
const RESTARTED = { writer: 'W', isRestart: true };
const ONE_REPAIR = [{ from: 'C1', to: 'C3' }];
const TWO_REPAIRS = [...ONE_REPAIR, { from: 'C2', to: 'C4' }];

const ENTRIES = [
  vary(write.IN_MEMORY, { word, writer: 'W' }, { word: null }),
  vary(write.REDO_SENT, { word }),
  vary(write.STORED, { word, node }),
  vary(write.QUORUM, { acked: FOUR, copies }, { acked: [...FOUR, 'C1', 'C2'] }),
  vary(write.COMMITTED, { word, onlyInLog: { page, lsn: 1002 } }, { onlyInLog: null }),
  vary(failover.WRITER_DOWN, { writer: 'W' }, { zone: 'A' }),
  vary(
    failover.TARGET_RESTART,
    { writer: 'R1', keepsCache: true, readers: null, suggestsReplica: true },
    { readers: 'R2', suggestsReplica: false },
    { keepsCache: false, suggestsReplica: false },
    { cacheOf: 'the old writer' },
  ),
  vary(failover.TAKEOVER, PROMOTED, RESTARTED),
  vary(failover.LOG_END, { writer: 'R1' }),
  vary(failover.REOPENED, PROMOTED, RESTARTED),
  vary(
    failover.RECOVERY_BLOCKED,
    { failed: THREE, hasReadQuorum: true, readQuorum: 3, writeQuorum: 4 },
    { failed: FOUR, hasReadQuorum: false },
    { isAmongMany: true },
  ),
  vary(WRITE_OUTCOME, { word, isKept: true, isConfirmed: true }, { isConfirmed: false }),
  vary(WRITE_OUTCOME, { word, isKept: false, isConfirmed: true }, { isConfirmed: false }),
  vary(read.PAGE_REQUESTED, { ...AT_REPLICA, page }, AT_WRITER),
  vary(
    read.READ_RETRIED,
    { ...AT_REPLICA, previous: 'B2', isBehind: false },
    { isBehind: true },
    AT_WRITER,
  ),
  vary(read.OLD_PAGE, { node, records: 1 }, { value: 'book' }, { value: null }),
  vary(read.PAGE_BUILT, { node, records: 2 }, { value: word }, { records: 0 }),
  vary(read.PAGE_RETURNED, AT_REPLICA, AT_WRITER),
  vary(read.VALUE_READ, { value: word }, { verdict: 'The commit survived' }, { value: null }),
  vary(read.COALESCED, { node, page, value: word }, { value: null }),
  vary(
    outage.WRITES_CONTINUE,
    { failed: ['C1'], left: 5, copies, writeQuorum: 4 },
    { failed: ['C1', 'C2'], left: 4, zone: 'C' },
  ),
  vary(outage.WRITES_STOP, { failed: THREE, left: 3, copies, readQuorum: 3 }),
  vary(outage.WRITES_RESUME, undefined),
  vary(gossip.CATCHING_UP, { nodes: [node] }, { nodes: ['C1', 'C2'] }),
  vary(gossip.GOSSIP_SENT, { from: 'A1', to: node }, { hasPages: true }),
  vary(gossip.GAP_FILLED, { nodes: [node] }),
  vary(
    repair.SUSPECTING,
    { nodes: [node], intervalUs: 30e6 },
    { nodes: FOUR },
    { checksNodes: true },
  ),
  vary(
    repair.COPYING,
    { repairs: ONE_REPAIR, isSingle: true },
    { repairs: TWO_REPAIRS, isSingle: false },
  ),
  vary(
    repair.REPLACED,
    { repairs: TWO_REPAIRS, left: 6, writesOk: true },
    { repairs: ONE_REPAIR, left: 1, writesOk: false },
  ),
].flat();

const SNAPSHOT = ENTRIES.map(
  ({ facts, caption }) => `## ${formatData(facts ?? {})}\n${formatCaption(caption)}\n`,
).join('\n');

it('words each step as on record', async () => {
  await expect(SNAPSHOT).toMatchFileSnapshot('library.snapshot.txt');
});

it('names several spares in the plural', () => {
  expect(repair.describeReplacing(TWO_REPAIRS)).toBe('C3 and C4 are taking over from C1 and C2');
});

it('has an entry for every wording', () => {
  // The stepper's snapshot has the lines, each after the step from which it plays.
  const paths = sourcesIn('src/lessons/captions/library').filter(
    (path) => !path.endsWith('/lines.ts'),
  );
  expect(findMissingWordings(paths, SNAPSHOT)).toEqual([]);
});

it('has no label that only repeats its headline', () => {
  expect(ENTRIES.filter(({ caption }) => labelRepeatsHeadline(caption))).toEqual([]);
});
