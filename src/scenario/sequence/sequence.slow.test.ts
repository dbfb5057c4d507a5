import { describe, expect, it } from 'vitest';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { millis } from '../../sim/engine/time.ts';
import { DemonstrationRunner } from '../demonstrations/demonstration.testkit.ts';
import {
  buildDiagramOrThrow,
  MERMAID_INJECTION_STRINGS,
  RUN_IDS,
  runPastOpeningPosition,
  runWithInjectionStrings,
  SAMPLE_LINK,
} from './diagrams.testkit.ts';
import { type DiagramItem, type ParsedDiagram, parseSequenceDiagram } from './mermaid.testkit.ts';
import { escapeMermaidText, mermaidComment } from './mermaid-escape.ts';
import { assignLifelines, MAX_PARTICIPANTS } from './participants.ts';
import {
  buildSequenceDiagram,
  MAX_DIAGRAM_CHARACTERS,
  type SequenceDiagramScope,
} from './sequence.ts';

function buildAndParse(
  runner: DemonstrationRunner,
  scope: SequenceDiagramScope,
): ParsedDiagram & { readonly text: string } {
  const text = buildDiagramOrThrow(runner, scope);
  expect(text.length).toBeLessThan(MAX_DIAGRAM_CHARACTERS);
  return { ...parseSequenceDiagram(text), text };
}

const arrowsOf = (items: readonly DiagramItem[]) => items.filter((item) => item.kind === 'arrow');

interface Record {
  readonly group: number;
  readonly lsn: number;
}

const recordsOf = (runner: DemonstrationRunner): readonly Record[] =>
  runner.notesOfType('mtr-closed').flatMap(({ records }) => records);

/** Returns the highest LSN of the records in each protection group. */
const lastLsnByGroup = (records: readonly Record[]): ReadonlyMap<number, number> =>
  new Map(
    records
      .toSorted((a, b) => a.lsn - b.lsn)
      .map(({ group, lsn }): [number, number] => [group, lsn]),
  );

interface Ack {
  readonly from: string;
  readonly group: number;
  readonly scl: number;
  /** The LSNs of the first and last records stored. */
  readonly stored: readonly [number, number] | null;
}

/** Parses an ack from an arrow's label. Returns null if the arrow is not a delivered ack. */
function parseAck({
  head,
  from,
  text,
}: Extract<DiagramItem, { readonly kind: 'arrow' }>): Ack | null {
  const [, group, scl, first, last] =
    /^ack: PG (\d+), SCL (\d+), stored (?:(\d+)(?:–(\d+))?|nothing)/.exec(text) ?? [];
  if (head !== '-->>' || group === undefined) return null;
  const stored = first === undefined ? null : ([Number(first), Number(last ?? first)] as const);
  return { from, group: Number(group), scl: Number(scl), stored };
}

const ackIncludes = ({ stored }: Ack, lsn: number): boolean =>
  stored !== null && stored[0] <= lsn && lsn <= stored[1];

/**
 * Asserts that each "durable (N of M)" note follows acks from N segments that have the relevant
 * record, in every protection group involved. These are the transaction's groups if its records are
 * given, and otherwise the group of the latest ack. Returns the number of notes checked.
 */
function expectEnoughAcks(
  items: readonly DiagramItem[],
  runner: DemonstrationRunner,
  transactionRecords?: readonly Record[],
): number {
  const { pgclRule } = runner.run.scenario.config;
  const acks: Ack[] = [];
  let notes = 0;
  for (const item of items) {
    if (item.kind === 'arrow') {
      acks.push(...[parseAck(item)].flatMap((ack) => ack ?? []));
      continue;
    }
    const [, copies, vdl] = /durable \((\d+) of \d+\), VDL (\d+)$/.exec(item.text) ?? [];
    if (copies === undefined) continue;
    notes += 1;
    const lastAckGroup = acks.at(-1)?.group;
    const relevantRecords =
      transactionRecords ?? recordsOf(runner).filter(({ group }) => group === lastAckGroup);
    const tails = lastLsnByGroup(relevantRecords.filter(({ lsn }) => lsn <= Number(vdl)));
    expect(tails.size).toBeGreaterThan(0);
    const counted = [...tails].map(([group, lsn]) => {
      const coveringAcks = acks.filter(
        (ack) =>
          ack.group === group &&
          (ack.scl >= lsn || (pgclRule === 'perRecord' && ackIncludes(ack, lsn))),
      );
      return new Set(coveringAcks.map(({ from }) => from)).size;
    });
    expect(`${item.text}: ${Math.min(...counted)}`).toBe(`${item.text}: ${copies}`);
    expect(Number(copies)).toBeGreaterThanOrEqual(3);
  }
  return notes;
}

/**
 * Returns the loss reason of each message lost in a time range. A redo message is in the range if
 * it was sent in it, and any other message if it would have arrived in it.
 */
function lossReasons(
  events: readonly AuroraEvent[],
  fromUs: number,
  toUs: number,
): readonly string[] {
  return events
    .filter(({ timeUs }) => fromUs <= timeUs && timeUs <= toUs)
    .flatMap(({ envelope, sent }) => [
      ...(envelope.type === 'WRITE' ? [] : [envelope]),
      ...sent.filter(({ type }) => type === 'WRITE'),
    ])
    .flatMap(({ lost }) => lost ?? []);
}

/** Counts of the cases that were checked, used to ensure that the tests do not pass vacuously. */
interface Coverage {
  readonly lost: number;
  readonly whole: number;
  readonly durable: number;
  readonly transactions: number;
}

const NO_COVERAGE: Coverage = { lost: 0, whole: 0, durable: 0, transactions: 0 };

/** Memoizes a check by run ID, so that several tests can share its result. */
function memoizeByRun(check: (id: string) => Coverage): (id: string) => Coverage {
  const cache = new Map<string, Coverage>();
  return (id) => {
    const coverage = cache.get(id) ?? check(id);
    cache.set(id, coverage);
    return coverage;
  };
}

const checkRangeDiagram = memoizeByRun((id) => {
  const { runner, fromUs, toUs } = runPastOpeningPosition(id);
  const { items, participants, boxes, comments, text } = buildAndParse(runner, {
    kind: 'range',
    fromUs,
    toUs,
  });
  expect(participants.length).toBeLessThanOrEqual(MAX_PARTICIPANTS);
  const used = new Set(
    items.flatMap((item) => (item.kind === 'note' ? [item.over] : [item.from, item.to])),
  );
  expect([...used].toSorted()).toEqual(participants.toSorted());
  for (const [box, names] of boxes) {
    const zone = box.at(-1) ?? '';
    for (const name of names) expect(name).toMatch(new RegExp(`^(${zone}\\d+|[WR]\\d*)$`));
  }
  expect(comments).toContain(`%% ${SAMPLE_LINK}`);
  expect(comments[0]).toContain(`seed ${runner.run.seed},`);
  expectEnoughAcks(items, runner);
  if (text.includes('%% Truncated at') || text.includes('%% Too many participants'))
    return NO_COVERAGE;
  const shownLost = arrowsOf(items).filter(
    ({ head, text }) => head === '-x' && !text.endsWith('(not accepted by the receiver)'),
  );
  const lost = lossReasons(runner.events, fromUs, toUs);
  expect(
    shownLost.map((arrow) => arrow.text.slice(arrow.text.lastIndexOf('(') + 1, -1)).toSorted(),
  ).toEqual(lost.toSorted());
  return { ...NO_COVERAGE, lost: lost.length, whole: 1 };
});

const checkTransactionDiagrams = memoizeByRun((id) => {
  const { runner } = runPastOpeningPosition(id);
  const returned = runner.notesOfType('commit-returned').filter(({ session }) => session !== null);
  let [durable, transactions] = [0, 0];
  for (const { txn, lsn } of [returned[0], returned.at(-1)].flatMap((one) => one ?? [])) {
    const records = runner
      .notesOfType('mtr-closed')
      .filter((note) => note.txn === txn)
      .flatMap((note) => note.records);
    const { items } = buildAndParse(runner, { kind: 'transaction', txn });
    const groups = new Set(records.map(({ group }) => group));
    for (const group of groups) {
      expect(arrowsOf(items).some(({ text }) => text.includes(`for PG ${group}`))).toBe(true);
    }
    expect(arrowsOf(items).at(0)?.head).toBe('->>');
    const notes = items.filter((item) => item.kind === 'note' && / VDL \d+$/.test(item.text));
    expect(notes).toHaveLength(1);
    expect(Number(/VDL (\d+)$/.exec(notes[0]?.text ?? '')?.[1])).toBeGreaterThanOrEqual(lsn);
    durable += expectEnoughAcks(items, runner, records);
    transactions += 1;
  }
  return { ...NO_COVERAGE, durable, transactions };
});

describe('a sequence diagram', () => {
  it('is tested on at least twenty runs', () => expect(RUN_IDS.length).toBeGreaterThanOrEqual(20));

  it.each(RUN_IDS)('for a time range of %s is valid Mermaid and matches the run', (id) => {
    checkRangeDiagram(id);
  });

  it.each(RUN_IDS)('for a transaction of %s shows the complete transaction', (id) => {
    checkTransactionDiagrams(id);
  });

  it('is tested on enough lost messages and durable notes', { timeout: 60_000 }, () => {
    const all = RUN_IDS.flatMap((id) => [checkRangeDiagram(id), checkTransactionDiagrams(id)]);
    const sum = (key: keyof Coverage): number => all.reduce((total, each) => total + each[key], 0);
    expect(sum('lost')).toBeGreaterThan(50);
    expect(sum('whole')).toBeGreaterThan(20);
    expect(sum('transactions')).toBeGreaterThan(30);
    expect(sum('durable')).toBeGreaterThan(sum('transactions') * 0.9);
  });

  it('counts the acks of every protection group that a write touches', () => {
    const { runner } = runPastOpeningPosition('first-write');
    const { items } = buildAndParse(runner, { kind: 'transaction', txn: 9 });
    expect(expectEnoughAcks(items, runner)).toBe(1);
    const fan = arrowsOf(items).filter(({ branch }) => branch !== null);
    expect(fan.map(({ branch }) => branch)).toEqual([0, 1, 2, 3, 4, 5]);
    expect(fan.map(({ to }) => to)).toEqual(['A1', 'A2', 'B1', 'B2', 'C1', 'C2']);
    expect(items[0]).toMatchObject({ from: 'app1', to: 'W', head: '->>' });
    expect(arrowsOf(items)).toContainEqual(
      expect.objectContaining({
        from: 'W',
        to: 'app1',
        text: 'committed transaction 9 at LSN 1003',
      }),
    );
  });

  it('shows a segment receiving a missed record through gossip', () => {
    const { items } = buildAndParse(new DemonstrationRunner('lost-packet').runToMs(200), {
      kind: 'transaction',
      txn: 9,
    });
    const labels = arrowsOf(items).map(({ from, head, to, text }) => `${from}${head}${to} ${text}`);
    const patterns = [
      /^W-xB3 redo .*dropped by the user/,
      /^B3-\)C3 gossip/,
      /^C3-\)B3 gossip: sends redo/,
      /^B3-->>W/,
    ];
    const indexes = patterns.map((pattern) => labels.findIndex((each) => pattern.test(each)));
    expect(indexes[0]).toBeGreaterThanOrEqual(0);
    expect(indexes).toEqual(indexes.toSorted((a, b) => a - b));
  });

  it("stays within Mermaid's size limit and reports what was truncated", () => {
    const runner = new DemonstrationRunner('busy').runToMs(400);
    const { comments, items } = buildAndParse(runner, {
      kind: 'range',
      fromUs: 0,
      toUs: millis(400),
    });
    expect(comments.at(-1)).toMatch(/^%% Truncated at \d+\.\d{3}ms: [\d,]+ more messages omitted$/);
    expect(items.at(-1)).toMatchObject({ kind: 'note', text: comments.at(-1)?.slice(3) });
  });

  it('keeps its header within the size limit despite a long title, a long link and many clients', () => {
    const { runner, toUs } = runPastOpeningPosition('first-write');
    const queryEvent = runner.events.find(({ envelope }) => envelope.type === 'QUERY')!;
    const events = Array.from({ length: 2_000 }, (_, i) => ({
      ...queryEvent,
      envelope: { ...queryEvent.envelope, order: i, from: `client${i}` },
    }));
    const scenario = { ...runner.run.scenario, title: 'long '.repeat(12_000) };
    const link = `#${'x'.repeat(60_000)}`;
    const scope = { kind: 'range', fromUs: 0, toUs } as const;
    const result = buildSequenceDiagram(events, { ...runner.run, scenario }, link, scope);
    const text = result.ok ? result.value : '';
    expect(text.length).toBeLessThan(MAX_DIAGRAM_CHARACTERS);
    const { comments, items } = parseSequenceDiagram(text);
    expect(comments).toContainEqual(
      expect.stringMatching(/^%% Merged into one participant: client0, .* and more$/),
    );
    expect(arrowsOf(items).length).toBeGreaterThan(100);
  });

  it('shows SQL text verbatim, without Mermaid interpreting it', () => {
    const { items } = buildAndParse(runWithInjectionStrings(), {
      kind: 'range',
      fromUs: 0,
      toUs: millis(20),
    });
    const labels = arrowsOf(items).map(({ text }) => text);
    expect(labels).toEqual(expect.arrayContaining([...MERMAID_INJECTION_STRINGS]));
  });

  it('is valid for a time range with no messages', () => {
    const { runner } = runPastOpeningPosition('quiet');
    const { items } = buildAndParse(runner, { kind: 'range', fromUs: 1, toUs: 1 });
    expect(items).toEqual([{ kind: 'note', over: 'W', text: 'nothing was sent' }]);
  });

  it('returns an error for an unknown transaction or a reversed range', () => {
    const { runner } = runPastOpeningPosition('quiet');
    const build = (scope: SequenceDiagramScope) =>
      buildSequenceDiagram(runner.events, runner.run, SAMPLE_LINK, scope);
    expect(build({ kind: 'transaction', txn: 999_999 })).toMatchObject({
      problem: 'Transaction 999999 has no writes in the recorded events.',
    });
    expect(build({ kind: 'range', fromUs: 2, toUs: 1 })).toMatchObject({ ok: false });
  });
});

describe('text in a diagram', () => {
  it.each([
    ["SET a = '#1;'", "SET a = '#35;1#59;'"],
    ['the END of it, not endless', 'the #69;ND of it, not endless'],
    ['two\nlines', 'two lines'],
    ['a %% b <br/>', 'a #37;#37; b #60;br/#62;'],
    ['wrap: a $$ &lt;', '#119;rap: a #36;#36; #38;lt#59;'],
    ['style: #1;', '#115;tyle: #35;1#59;'],
  ])('%j is escaped as %j', (text, escaped) => expect(escapeMermaidText(text)).toBe(escaped));
});

describe('a comment in a diagram', () => {
  it('is a single line and never a directive', () => {
    expect(mermaidComment('a\n%%{init: {}}%%')).toBe('%% a %% {init: {}}%%');
  });
});

describe('lifeline assignment', () => {
  it('merges clients and then omits replicas when there are too many participants', () => {
    const hosts = ['A1', 'A2', 'B1', 'B2', 'C1', 'C2'];
    const replicas = Array.from({ length: 10 }, (_, i) => `R${i + 1}`);
    const lifelines = assignLifelines(['app1', 'app2', 'W', ...replicas, ...hosts]);
    expect(lifelines.names).toEqual(['W', ...hosts, 'clients', ...replicas.slice(0, 6)]);
    expect(lifelines.omitted).toEqual(['R7', 'R8', 'R9', 'R10']);
    expect([lifelines.nameOf('app2'), lifelines.nameOf('R9')]).toEqual(['clients', null]);
  });
});
