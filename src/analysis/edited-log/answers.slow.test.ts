/** Compares the answers with a calculation that follows the papers' words and uses no engine code. */
import { describe, expect, it } from 'vitest';
import { computeAnswers } from './answers.ts';
import {
  type EditedLog,
  type EditedRecord,
  type LogPoints,
  type LogRecovery,
  NODES,
  type NodeName,
  type Point,
  type Segment,
} from './edited-log.ts';
import { randomCases } from './random-log.testkit.ts';
import { recoverLog } from './recover.ts';

type Records = readonly EditedRecord[];

/** The highest LSN up to which every record passes the test. */
const completeTo = (records: Records, test: (record: EditedRecord) => boolean): Point =>
  records.findLast(({ lsn }) => records.every((each) => each.lsn > lsn || test(each)))?.lsn ?? null;

const reaches = (point: Point | undefined, lsn: number): boolean => (point ?? -1) >= lsn;

const inGroup = ({ records }: EditedLog, group: number): Records =>
  records.filter((record) => record.group === group);

const sclOf = (log: EditedLog, group: number, node: NodeName): Point =>
  completeTo(inGroup(log, group), ({ holders }) => holders.includes(node));

const lastEndAt = ({ records }: EditedLog, vcl: Point): Point =>
  records.findLast(({ lsn, isEnd }) => isEnd && reaches(vcl, lsn))?.lsn ?? null;

function expectedPoints(log: EditedLog, hasQuorum: (record: EditedRecord) => boolean): LogPoints {
  const vcl = completeTo(log.records, hasQuorum);
  const pgcls = log.groupNumbers.map((_, group) => completeTo(inGroup(log, group), hasQuorum));
  return { pgcls, vcl, vdl: lastEndAt(log, vcl) };
}

const expectedAnswers = (log: EditedLog) => ({
  scls: log.groupNumbers.map((_, group) =>
    Object.fromEntries(NODES.map((node) => [node, sclOf(log, group, node)])),
  ),
  byScls: expectedPoints(
    log,
    ({ lsn, group }) => NODES.filter((node) => reaches(sclOf(log, group, node), lsn)).length >= 4,
  ),
  byCopies: expectedPoints(log, ({ holders }) => holders.length >= 4),
});

function expectedRecovery(log: EditedLog, silent: readonly Segment[]): LogRecovery {
  const groups = [...log.groupNumbers.keys()];
  const replies = (group: number) =>
    NODES.filter((node) => !silent.some((each) => each.group === group && each.node === node));
  const groupsBelow = (count: number) => groups.filter((group) => replies(group).length < count);
  if (groupsBelow(3).length > 0) return { kind: 'undecided', shortGroups: groupsBelow(3) };
  const isFound = ({ group, holders }: EditedRecord) =>
    replies(group).some((node) => holders.includes(node));
  const vcl = completeTo(log.records, isFound);
  const vdl = lastEndAt(log, vcl);
  const vclByScl = completeTo(log.records, ({ group, lsn }) =>
    replies(group).some((node) => reaches(sclOf(log, group, node), lsn)),
  );
  const lacking = groups.flatMap((group) =>
    replies(group).map((node) => ({
      group,
      node,
      lsns: inGroup(log, group)
        .filter(({ lsn, holders }) => reaches(vdl, lsn) && !holders.includes(node))
        .map(({ lsn }) => lsn),
    })),
  );
  const needsCopies = groups.some(
    (group) => lacking.filter((each) => each.group === group && each.lsns.length === 0).length < 4,
  );
  const isCopying = needsCopies && groupsBelow(4).length === 0;
  return {
    kind: 'decided',
    vcl,
    vdl,
    vdlByHighestScl: lastEndAt(log, vclByScl),
    annulled: log.records.filter((r) => isFound(r) && !reaches(vdl, r.lsn)).map(({ lsn }) => lsn),
    copied: lacking.filter(({ lsns }) => isCopying && lsns.length > 0),
    shortGroups: groupsBelow(4),
  };
}

describe('2,000 random logs', () => {
  const cases = randomCases(2000).map(({ log, silent }) => ({
    log,
    silent,
    answers: computeAnswers(log),
    recovery: recoverLog(log, silent),
  }));
  const decided = cases.flatMap(({ answers, recovery }) =>
    recovery.kind === 'decided' ? [{ ...recovery, ...answers }] : [],
  );

  it('have the consistency points that the papers define', () => {
    for (const { log, answers } of cases) expect(answers).toEqual(expectedAnswers(log));
  });

  it('recover to the last consistency point before a record that no reply holds', () => {
    for (const { log, silent, recovery } of cases)
      expect(recovery).toEqual(expectedRecovery(log, silent));
  });

  it('lose nothing in recovery that the writer could have counted as durable', () => {
    for (const { vdl, vdlByHighestScl, byScls, byCopies } of decided) {
      expect(vdl ?? -1).toBeGreaterThanOrEqual(byCopies.vdl ?? -1);
      expect(vdlByHighestScl ?? -1).toBeGreaterThanOrEqual(byScls.vdl ?? -1);
    }
  });

  it('cover every outcome', () => {
    const count = <T>(items: readonly T[], test: (item: T) => boolean) => items.filter(test).length;
    const counts = {
      vclsDiffer: count(cases, ({ answers }) => answers.byScls.vcl !== answers.byCopies.vcl),
      vdlsDiffer: count(cases, ({ answers }) => answers.byScls.vdl !== answers.byCopies.vdl),
      decided: decided.length,
      mergingKeepsMore: count(decided, ({ vdl, vdlByHighestScl }) => vdl !== vdlByHighestScl),
      annuls: count(decided, ({ annulled }) => annulled.length > 0),
      copies: count(decided, ({ copied }) => copied.length > 0),
      cannotReopen: count(decided, ({ shortGroups }) => shortGroups.length > 0),
    };
    expect(Object.entries(counts).filter(([, each]) => each < 200)).toEqual([]);
  });
});
