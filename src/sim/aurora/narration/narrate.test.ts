import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { formatDuration } from '../../../text/time.ts';
import type { AuroraEvent } from '../aurora-event.ts';
import type { Act } from '../intervention.ts';
import type { AuroraNote } from '../notes/notes.ts';
import { formatPpmAsPercent, MAX_SENTENCE_LENGTH } from './format.ts';
import { isCommitEvent, keyEventKindOf } from './key-events.ts';
import { narrateEvent } from './narrate.ts';
import {
  EXTREME_NOTES,
  eventWithNotes,
  sampleLogRecord,
  TEST_LOOKUPS,
  TYPICAL_NOTES,
} from './notes.testkit.ts';
import { PUBLISHED_RULES, UNPUBLISHED_SOURCE_LABEL } from './rules.ts';

const sentences = (event: AuroraEvent): readonly string[] =>
  narrateEvent(event, TEST_LOOKUPS).map(({ sentence }) => sentence);

describe('narration', () => {
  it('describes an intervention as a user action, not as a message', () => {
    const narrateAct = (act: Act) => {
      const message = {
        type: 'INTERVENTION',
        intervention: { at: { timeUs: 0, n: 0 }, act },
      } as const;
      return sentences(
        eventWithNotes([], { type: message.type, from: 'outside', to: 'outside', message }),
      );
    };
    expect(narrateAct({ op: 'crash', target: 'W' })).toEqual(['The user acts on the cluster']);
    expect(narrateAct({ op: 'reserve-row', id: 7 })).toEqual(['The simulator reserves a row']);
  });

  it('describes a message sent by a user action as a command', () => {
    const envelope = { type: 'HOST_LOST', from: 'outside', to: 'control' } as const;
    expect(sentences(eventWithNotes([], envelope))).toEqual([
      'Control plane receives a command: storage node destroyed',
    ]);
  });

  it('produces the expected sentence for every note type', () => {
    const lines = Object.values(TYPICAL_NOTES).flatMap((note) => sentences(eventWithNotes([note])));
    expect(lines).toMatchInlineSnapshot(`
      [
        "app3 to Writer: INSERT INTO orders VALUES (1, 'tea')",
        "app3 begins txn 17",
        "app3 waits for txn 16: INSERT INTO orders VALUES (1, 'tea')",
        "app3 is the deadlock victim: INSERT INTO orders VALUES (1, 'tea')",
        "Recovery rolled back txn 17",
        "app3 gets an error: INSERT INTO orders VALUES (1, 'tea')",
        "R15 returns 2 rows to app3",
        "Writer logs a mini-transaction: LSNs 1040–1042, page 7 in group 0",
        "Writer stalls: LSN 1042 would exceed the allocation limit, 1041",
        "Writer resumes: the LSN allocation limit is now 1042",
        "Writer sends LSNs 1040–1042 to the copies of group 0",
        "B2 acks LSN 1042: 4 of 6, quorum already reached",
        "Group 0 is complete up to LSN 1042 (PGCL)",
        "Volume is complete up to LSN 1042 (VCL)",
        "Volume is durable up to LSN 1042 (VDL)",
        "app3 waits to commit txn 17 until LSN 1042 is durable",
        "Writer acknowledges the commit of txn 17 after 3.4 ms in the commit queue",
        "Writer streams LSNs 1040–1042 to 15 replicas",
        "Writer purges 2 old row versions from undo page 7 in group 0",
        "Writer frees 1 page of a dropped table",
        "B2 queues LSNs 1040–1042 in memory",
        "B2 writes LSNs 1040–1042 to disk (3.4 ms)",
        "C1 finds a gap in group 0 between LSNs 1039 and 1042",
        "C1 asks B2 for redo records of group 0 after LSN 1042",
        "B2 sends LSN 1040 to C1 by gossip",
        "B2 coalesces 2 redo records into page 7, at LSN 1042",
        "B2 garbage-collects 2 records of group 0, up to LSN 1042",
        "B2’s copy of group 0 is catching up",
        "R1 requests page 7 from B2, as of LSN 1042",
        "B2 reconstructs page 7 from its version at LSN 1042 and 2 redo records",
        "B2 applies LSN 1042 to page 7: INSERT INTO orders VALUES (1, 'tea')",
        "B2 sends page 7 (LSN 1042) to R1",
        "B2 rejects R1’s read of page 7: its SCL is below the read point",
        "Writer caches page 7 (LSN 1042) after waiting 3.4 ms",
        "Writer evicts page 7 from its cache: LSN 1042 is durable",
        "R1 receives 2 redo records, up to LSN 1042",
        "R1 applies LSN 1042 to cached page 7",
        "R1 skips LSN 1042: page 7 is not in its cache",
        "R1 applies ALTER TABLE orders and disconnects Session 1",
        "R1 reattaches to the writer, with 12 pages still in its cache",
        "R1 catches up on 12 missed redo records",
        "R1 forwards a statement from Session 1 to Writer",
        "R1 receives the writer’s reply for Session 1 after 3.4 ms",
        "Writer rolls back what R1 forwarded for Session 1: idle timeout",
        "R1 delays a read by Session 1 until it reaches LSN 1042",
        "R1 lets Session 1 read after 3.4 ms",
        "R1 restarts because it is 3.4 ms behind the writer",
        "R1 learns that txn 7 committed at LSN 1042",
        "R1 advances its read view to LSN 1042, 3.4 ms behind the writer",
        "The workload now sends its reads to R1, R2, and R15",
        "A read fails at R1",
        "The workload sends the read that failed at R1 to R15",
        "B2 is down",
        "R1 crashed: its buffer cache and sessions are lost",
        "AZ C is down: every protection group loses its two copies there",
        "Writer is not deleted",
        "R1 is now in promotion tier 15",
        "No instance can start in Availability Zone A",
        "Next message to B2 will be dropped",
        "Redo to B2 is dropped",
        "Network drops 2% of messages",
        "Simulated disk failure of 1 copy begins and will last 2.00 s",
        "Network duplicates 2% of messages",
        "Partition: Writer cannot reach B2 and R1",
        "Control plane is down",
        "Workload runs at 2,000 transactions per second",
        "B2 rejects a request from Writer: stale volume epoch",
        "B2 moves from volume epoch 2 to 3",
        "B2 truncates its log after LSN 1040, discarding 2 records",
        "Control plane raises the volume epoch to 2 for R1",
        "Control plane refuses to let R1 open the volume",
        "Control plane records epoch 2’s truncation range: LSNs 1043–1044",
        "R1 asks every protection group where its redo log ends",
        "B2 reports SCL 1042 for group 0 (3 replies so far)",
        "R1 finds that the volume is durable up to LSN 1041",
        "R1 opens the volume in epoch 2 after 3.4 ms of recovery",
        "Writer is fenced: its epoch is 2, but the volume is in epoch 3",
        "Control plane promotes R1 to replace Writer",
        "Cluster endpoint now points to R1",
        "app3 connects to R1",
        "Application request 2 fails",
        "Application opens a connection to R1",
        "DNS points the reader endpoint to R1 and R2",
        "B2 backs up LSNs 1040–1042 of group 0 to S3",
        "S3 has the redo log of group 0 up to LSN 1042",
        "A bit flips in page 7 (LSN 1042) on the disk of B2",
        "B2 finds page 7 (LSN 1042) corrupted and requests it from a peer",
        "C1 sends page 7 (LSN 1042) to B2 to replace the corrupted copy",
        "B2 scrubs 2 page versions of group 0: none corrupted",
        "B2 defers 2 background jobs: its disk is busy",
        "B2 throttles reads and writes: its background work is too far behind",
        "Group 0 loses its write quorum: writes are blocked",
        "Group 0 regains its write quorum after 3.4 ms",
        "Group 0 also loses its read quorum",
        "Group 0 regains its read quorum",
        "Writer requests a new protection group, number 0",
        "Control plane places group 0 on A100, A99, B100, B99, C100, and C99",
        "Control plane refuses to grow the volume beyond 2 protection groups",
        "Group 0 is created with 6 copies, in geometry epoch 2",
        "Writer adopts geometry epoch 2, with 2 protection groups",
        "Restore starts: a new volume is created from the backup, as of LSN 1042",
        "Restore rebuilds group 0 from 12 pages and 2 redo records",
        "Restored volume is ready at LSN 1042, 3.4 ms before the requested time",
        "Copy F of group 0 on C2 is marked for replacement",
        "Control plane places new copy G of group 0 on ?",
        "No storage node in AZ C can take a new copy of group 0",
        "Membership epoch 2 of group 0: copy G joins alongside F",
        "2 copies of group 0 recorded membership epoch 2",
        "? adopts membership epoch 2 of group 0",
        "? has copied 3 of 16 chunks of group 0 from C2",
        "Copy G of group 0 on ? now counts toward the read quorum",
        "Volume excludes AZ C: the write quorum is 3 of 4 in geometry epoch 2",
        "Writer is patched after 3.4 ms, with 2 sessions preserved",
        "C4 restarts for a patch, with 2 more nodes to go",
      ]
    `);
  });

  it.each(Object.entries(EXTREME_NOTES))('keeps %s within one line', (_, note) => {
    const longest = { ...TEST_LOOKUPS, writer: 'R15' };
    const narration = [
      ...narrateEvent(eventWithNotes([note]), TEST_LOOKUPS),
      ...narrateEvent(eventWithNotes([note], { to: 'R15' }), longest),
    ];
    for (const { sentence } of narration)
      expect(sentence.length).toBeLessThanOrEqual(MAX_SENTENCE_LENGTH);
  });

  it('calls only the current writer "Writer", not its predecessor', () => {
    const after = { ...TEST_LOOKUPS, writer: 'R1' };
    const closed = TYPICAL_NOTES['mtr-closed'];
    const crashed = { ...TYPICAL_NOTES.instance, state: 'down' } as const;
    const [now] = narrateEvent(eventWithNotes([closed], { to: 'R1' }), after);
    expect(now).toMatchObject({
      sentence: 'Writer (R1) logs a mini-transaction: LSNs 1040–1042, page 7 in group 0',
      refs: { instances: ['R1'] },
    });
    const [old] = narrateEvent(eventWithNotes([closed], { to: 'W' }), after);
    expect(old?.sentence).toMatch(/^W logs/);
    const sentenceFor = (instance: string) =>
      narrateEvent(eventWithNotes([{ ...crashed, instance }]), after)[0]?.sentence;
    expect([sentenceFor('R1'), sentenceFor('W')]).toEqual([
      'Writer (R1) crashed: its buffer cache and sessions are lost',
      'W crashed: its buffer cache and sessions are lost',
    ]);
  });

  it('names the transaction that compensation records undo', () => {
    const closed = TYPICAL_NOTES['mtr-closed'];
    const records = closed.records.map((each) => ({ ...each, kind: 'clr' as const }));
    const [narration] = narrateEvent(eventWithNotes([{ ...closed, records }]), TEST_LOOKUPS);
    expect(narration).toMatchObject({
      sentence: 'Writer undoes txn 17: LSNs 1040–1042, page 7 in group 0',
      glyph: 'undo',
    });
    const extreme = EXTREME_NOTES['mtr-closed'];
    const compensating = {
      ...extreme,
      records: extreme.records.map((each) => ({ ...each, kind: 'clr' as const })),
    };
    const [longest] = narrateEvent(eventWithNotes([compensating], { to: 'R15' }), {
      ...TEST_LOOKUPS,
      writer: 'R15',
    });
    expect(longest?.sentence.length).toBeLessThanOrEqual(MAX_SENTENCE_LENGTH);
  });

  it('names a replacement segment after its node, and treats a new writer as an instance', () => {
    const lost = eventWithNotes([], {
      type: 'ACK',
      message: { type: 'ACK' },
      from: '0/g@B3',
      to: 'W2',
      lost: 'lost on the network',
    });
    const [narration] = narrateEvent(lost, { ...TEST_LOOKUPS, hostOf: () => 'B3' });
    expect(narration).toMatchObject({
      sentence: 'Network drops the ack from B3 to W2',
      refs: { hosts: ['B3'], instances: ['W2'] },
    });
  });

  it.each(Object.entries(TYPICAL_NOTES))(
    'gives a reason, a rule and a source for %s',
    (_, note) => {
      for (const narration of narrateEvent(eventWithNotes([note]), TEST_LOOKUPS)) {
        expect(narration.why).toMatch(/^\S.*\.$/);
        expect(narration.rule).toMatch(/^[A-Z].*\.$/);
        expect(sourcesListed()).toContain(narration.source);
      }
    },
  );

  it('cites a paper only for behavior that the papers describe', () => {
    const sourceOf = (type: string, notes: readonly AuroraNote[] = []) =>
      narrateEvent(eventWithNotes(notes, { type }), TEST_LOOKUPS)[0]?.source;
    for (const type of ['TICK', 'SUBMIT', 'QUERY', 'REPLY', 'DISK', 'DISK_READY', 'PURGE', 'PROBE'])
      expect([type, sourceOf(type)]).toEqual([type, UNPUBLISHED_SOURCE_LABEL]);
    expect(['READ_PAGE', 'GOSSIP', 'STREAM'].map((type) => sourceOf(type))).toEqual([
      "SIGMOD'18 §3.1",
      "SIGMOD'18 §2.3",
      "SIGMOD'17 §4.2.4",
    ]);
    const userFaults = [
      'workload',
      'partition',
      'loss-rate',
      'duplicate-rate',
      'drop-armed',
      'message-dropped',
    ] as const;
    for (const type of userFaults)
      expect(sourceOf('', [TYPICAL_NOTES[type]])).toBe(UNPUBLISHED_SOURCE_LABEL);
  });

  it('avoids common misconceptions about Aurora', () => {
    const all = [...Object.values(TYPICAL_NOTES), ...Object.values(EXTREME_NOTES)];
    const text = JSON.stringify([
      all.map((n) => narrateEvent(eventWithNotes([n]), TEST_LOOKUPS)),
      PUBLISHED_RULES,
    ]);
    expect(text).not.toMatch(/no replication lag|broadcast|does not use WAL|all nodes/i);
  });

  it('distinguishes the ack that completes the write quorum from the others', () => {
    const ack = TYPICAL_NOTES.acked;
    const pgcl = { type: 'pgcl', group: 0, from: 1041, to: 1042 } as const;
    expect(sentences(eventWithNotes([{ ...ack, copies: 3 }]))).toEqual([
      'B2 acks LSN 1042: 3 of 6',
    ]);
    expect(sentences(eventWithNotes([ack, pgcl]))[0]).toBe(
      'B2 acks LSN 1042: 4 of 6, write quorum reached',
    );
    expect(sentences(eventWithNotes([{ ...ack, copies: 5 }]))).toEqual([
      'B2 acks LSN 1042: 5 of 6, quorum already reached',
    ]);
    expect(sentences(eventWithNotes([{ ...ack, scl: 1039, copies: 3 }]))).toEqual([
      'B2 acks LSN 1042, but its SCL is only 1039',
    ]);
  });

  it('does not report a write quorum when the PGCL of a different group advances', () => {
    const pgcl = { type: 'pgcl', group: 1, from: 1041, to: 1042 } as const;
    expect(sentences(eventWithNotes([TYPICAL_NOTES.acked, pgcl]))[0]).not.toMatch(
      /write quorum reached/,
    );
  });

  it('marks acks before the write quorum as minor key events', () => {
    const [narration] = narrateEvent(
      eventWithNotes([{ ...TYPICAL_NOTES.acked, copies: 2 }]),
      TEST_LOOKUPS,
    );
    expect(narration).toMatchObject({ beat: 'ack', level: 'beat', minor: true });
  });

  it('names the route and LSNs of a dropped message', () => {
    const lost = eventWithNotes([], {
      type: 'WRITE',
      message: { type: 'WRITE', records: [sampleLogRecord(1040), sampleLogRecord(1042)] } as never,
      from: 'W',
      to: '0/c',
      lost: 'lost on the network',
    });
    const [narration] = narrateEvent(lost, TEST_LOOKUPS);
    expect(narration).toMatchObject({
      sentence: 'Network drops the redo batch (LSNs 1040–1042) from Writer to B2',
      beat: 'lost',
      refs: { hosts: ['B2'], segments: ['0/c'], instances: ['W'], groups: [0] },
    });
    expect(keyEventKindOf(lost)).toBe('lost');
  });

  it('reports a message that its recipient ignores', () => {
    const refused = {
      ...eventWithNotes([], { type: 'WRITE', from: 'W', to: '0/c' }),
      accepted: false,
    };
    expect(sentences(refused)).toEqual(['B2 ignores the redo batch from Writer']);
  });

  it('produces at least a trace line for every event', () => {
    expect(narrateEvent(eventWithNotes([]), TEST_LOOKUPS)).toMatchObject([
      { level: 'trace', beat: null },
    ]);
    const timer = eventWithNotes([], { type: 'GOSSIP_NOW', timer: 'gossip', to: '0/c' });
    expect(sentences(timer)).toEqual(['Timer fires on B2: gossip now']);
  });

  it('lists the entities that a line refers to, without duplicates', () => {
    const event = eventWithNotes([TYPICAL_NOTES['gossip-filled']]);
    const [{ envelope }, [narration]] = [event, narrateEvent(event, TEST_LOOKUPS)];
    expect(narration?.refs).toEqual({
      hosts: ['C1', 'B2'],
      segments: ['0/e', '0/c'],
      groups: [0],
      lsns: [{ first: 1040, last: 1040 }],
      txns: [],
      pages: [],
      instances: [],
      actors: [envelope.from, envelope.to],
    });
  });
});

describe('key events', () => {
  it('take their kind from the last qualifying note', () => {
    const { acked, pgcl, vdl } = TYPICAL_NOTES;
    expect(keyEventKindOf(eventWithNotes([acked]))).toBe('ack');
    expect(keyEventKindOf(eventWithNotes([acked, pgcl, vdl]))).toBe('volume-durable');
    expect(
      keyEventKindOf(eventWithNotes([acked, pgcl, vdl, TYPICAL_NOTES['commit-returned']])),
    ).toBe('commit-returned');
    expect(keyEventKindOf(eventWithNotes([TYPICAL_NOTES['gossip-asked']]))).toBeNull();
  });

  it('count as a commit only when the client receives the acknowledgment', () => {
    expect(isCommitEvent(eventWithNotes([TYPICAL_NOTES['commit-queued']]))).toBe(false);
    expect(isCommitEvent(eventWithNotes([TYPICAL_NOTES['commit-returned']]))).toBe(true);
  });
});

describe('published rules', () => {
  it('cite only sources listed in docs/sources.md', () => {
    const cited = Object.values(PUBLISHED_RULES).map(({ source }) => source);
    expect(cited.filter((source) => !sourcesListed().includes(source))).toEqual([]);
  });
});

describe('formatting', () => {
  it('shows a duration in the most readable unit', () => {
    expect([120, 999, 3_400, 999_999, 1_284_000].map(formatDuration)).toEqual([
      '120 µs',
      '999 µs',
      '3.4 ms',
      '1.00 s',
      '1.28 s',
    ]);
  });
  it('shows a rate as a percentage', () => {
    expect([0, 1, 100, 20_000, 1_000_000].map(formatPpmAsPercent)).toEqual([
      '0%',
      '0.0001%',
      '0.01%',
      '2%',
      '100%',
    ]);
  });
});

/**
 * Returns the valid source labels from docs/sources.md, such as "SIGMOD'17 §4.2.1" or "AWS
 * documentation: Backup".
 */
function sourcesListed(): readonly string[] {
  const text = readFileSync('docs/sources.md', 'utf8');
  const headings = [...text.matchAll(/^### (SIGMOD'1[78] §[\d.]+)/gm)];
  const [, service = ''] = text.split('## Documentation of the service');
  const pages = [...service.matchAll(/^- \*\*(.+?)\*\*/gm)];
  return [
    UNPUBLISHED_SOURCE_LABEL,
    ...headings.map((match) => match[1] ?? ''),
    ...pages.map((match) => `AWS documentation: ${match[1]}`),
  ];
}
