import {
  BEGIN,
  NO_FAILURE_DETECTION,
  sqlAct,
  updateOrderStatement,
  userSessionId,
} from '../../scenario/demonstrations/demonstration.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { insertOrder } from '../setup/lesson-acts.ts';
import { idleClusterOpening, openingAfterActs } from '../setup/openings.ts';
import type { Chapter } from '../steps/step.ts';

/**
 * Returns an act that starts or ends a partition from the writer to the six nodes of protection
 * group 0.
 */
const partitionWriterFromGroup0 = (on: boolean): Act => ({
  op: 'partition',
  from: ['W'],
  to: ['A1', 'A2', 'B1', 'B2', 'C1', 'C2'],
  on,
});

export const CRASH_RECOVERY_CHAPTER: Chapter = {
  id: 's11',
  title: 'Crash recovery',
  minutes: 3,
  question: 'What survives when the writer crashes, and does the log have to be replayed?',
  opening: openingAfterActs(
    idleClusterOpening({ ...NO_FAILURE_DETECTION, replicas: 0 }),
    [sqlAct(userSessionId(3), 'cluster', BEGIN, updateOrderStatement(2190, 'never'))],
    1.9,
  ),
  corrections: ['11'],
  steps: [
    {
      id: 'open',
      title: 'An uncommitted transaction',
      intro: {
        headline: 'The writer is about to crash, and this log is all that will remain.',
        detail:
          'A transaction has updated a row in [[protection group (PG)|PG]] 0, but has not committed.',
        more: 'The writer sent its [[redo records|redo record]] to storage anyway. Can they become durable without a commit?',
      },
      view: 'log',
      focus: ['instance:W', 'group:0'],
      action: { label: 'Run the simulation' },
      until: { all: [{ noted: { type: 'vdl' } }, { check: 'open transactions', atLeast: 1 }] },
      outcome: {
        headline:
          'The [[volume durable LSN (VDL)|VDL]] has reached {vdl}, the last record of this update.',
        detail: 'So the update is durable, but not committed.',
        more: 'Durable means that a record will survive a crash. Committed means that its transaction has taken effect.',
      },
      placeholders: { vdl: { of: { type: 'vdl' }, field: 'to', as: 'name' } },
      claims: [
        { not: { noted: { type: 'commit-queued' } } },
        { check: 'open transactions', atLeast: 1 },
      ],
      presenterNotes:
        'Keep “durable” and “committed” distinct from here on. The last step depends on the difference.',
    },
    {
      id: 'ragged',
      title: 'A gap in the log',
      intro: {
        headline: 'Now a network partition separates the writer from the six nodes of PG 0.',
        detail:
          'The open transaction updates another row in PG 0, and no node receives those records.',
        more: 'Then another client inserts a row in PG 1, and those records do arrive. The Log view shows both groups.',
      },
      view: 'log',
      focus: ['group:0', 'group:1'],
      prediction: {
        question: 'If the writer crashes right after this, which records survive?',
        choices: [
          {
            text: 'Every record that is on some node’s disk',
            feedback:
              'PG 1’s records come after a gap that no segment can fill. Keeping them would apply later changes without the earlier ones.',
          },
          {
            text: 'The records up to the VDL',
            correct: true,
            feedback:
              'Up to the VDL, nothing is missing in any group, and no commit above it was acknowledged. Recovery can keep later records until it finds a gap, but here the gap starts right after the VDL.',
          },
          {
            text: 'Only the records of committed transactions',
            feedback:
              'The open transaction’s first update is durable, so its records survive. Rolling it back is a separate, later step.',
          },
        ],
      },
      action: {
        label: 'Partition PG 0 and write twice',
        acts: [
          partitionWriterFromGroup0(true),
          sqlAct(userSessionId(3), 'cluster', updateOrderStatement(2180, 'lost')),
          insertOrder(6, 'tea'),
        ],
      },
      until: {
        all: [{ noted: { type: 'commit-queued' } }, { noted: { type: 'acked', copies: 4 } }],
      },
      outcome: {
        headline: 'Four segments of PG 1 have the new records, yet the commit waits.',
        detail:
          'The earlier PG 0 records reached no segment, so the [[VDL]] cannot advance past them.',
        more: 'As in chapter 5, a record is durable only when all earlier records, in every protection group, are durable too.',
      },
      claims: [
        { not: { noted: { type: 'vdl' } } },
        { not: { noted: { type: 'commit-returned' } } },
        { not: { noted: { type: 'persisted', segment: '0/a' } } },
        { noted: { type: 'acked', copies: 4 } },
      ],
      presenterNotes:
        'Point to the ragged end of the log: PG 1 is complete to a higher LSN than the volume as a whole.',
    },
    {
      id: 'crash',
      title: 'The writer crashes',
      intro: {
        headline: 'Kill the writer.',
        detail:
          'It loses everything in memory: its cache, its locks, its commit queue, and two LSNs that it had computed from acks.',
        more: 'One is the [[volume complete LSN (VCL)|VCL]], up to which every record in every protection group has reached a write quorum. The other is the [[VDL]]: the end of the last whole [[mini-transaction|MTR]] at or below the VCL.',
      },
      view: 'log',
      focus: ['instance:W'],
      action: { label: 'Kill the writer', acts: [{ op: 'crash', target: 'W' }] },
      until: { check: 'instance', id: 'W', is: 'down' },
      outcome: {
        headline: 'All that remains is what the segments have on disk.',
        detail: 'One client never got a reply to its commit.',
        more: 'It cannot know whether its row will survive, and that has not been decided yet.',
      },
      claims: [
        { check: 'instance', id: 'W', is: 'down' },
        { not: { noted: { type: 'commit-returned' } } },
      ],
      presenterNotes:
        'Ask which parts of the lost state can be recomputed, and from what. The buffer cache is lost here because the whole host crashes. It lives in a separate process, so it survives a crash of the database engine alone: try ALTER SYSTEM CRASH INSTANCE.',
    },
    {
      id: 'ask',
      title: 'Fence, then query the segments',
      intro: {
        headline:
          'The network is reconnected, and the writer restarts and begins [[crash recovery|recovery]].',
        detail: 'First it raises the volume [[epoch]], a number that every request carries.',
        more: 'Then it asks the segments of every protection group which records they have. Each segment that replies rejects older epochs from then on. This is called [[fencing]]: if an old writer is still running, it is locked out.',
      },
      view: 'log',
      focus: ['instance:W', 'group:0', 'group:1'],
      action: {
        label: 'Reconnect the nodes and restart the writer',
        acts: [partitionWriterFromGroup0(false), { op: 'restore', target: 'W' }],
      },
      until: { noted: { type: 'recovery-points' } },
      outcome: {
        headline: 'In every protection group, at least three of six segments replied.',
        detail: 'That is a [[read quorum]], which overlaps every write quorum.',
        more: 'So recovery starts from each group’s highest [[segment complete LSN (SCL)|SCL]], not the fourth highest, to recompute the [[VCL]] and the [[VDL]]. The VDL is {vdl}, as it was before the crash. The {annulled} records after the gap are above the VDL, so they will be truncated.',
      },
      placeholders: {
        vdl: { of: { type: 'recovery-points' }, field: 'vdl', as: 'name' },
        annulled: { of: { type: 'recovery-points' }, field: 'annulled', as: 'number' },
      },
      claims: [
        { noted: { type: 'epoch-raised', epoch: 2 } },
        { noted: { type: 'epoch-adopted', to: 2 }, times: 12 },
        { noted: { type: 'recovery-answered', group: 0, hasReadQuorum: true } },
        { noted: { type: 'recovery-answered', group: 1, hasReadQuorum: true } },
        { noted: { type: 'recovery-answered', group: 2, hasReadQuorum: true } },
        { noted: { type: 'recovery-answered', group: 3, hasReadQuorum: true } },
        { not: { noted: { type: 'recovery-points', annulled: 0 } } },
      ],
      presenterNotes:
        'Raising the epoch before querying the segments is Redoscope’s choice. The 2018 paper describes the opposite order (§2.4), and chapter 18 shows how that can lose a commit.',
    },
    {
      id: 'cut',
      title: 'Truncate the log',
      intro: {
        headline: 'Next, recovery has the segments store a [[truncation range|truncated]].',
        detail:
          'The range invalidates every LSN above the VDL, up to the old writer’s [[LSN allocation limit|LAL]], so that records that arrive late are ignored.',
        more: 'Redoscope also copies the surviving records to four segments in every group. Then the writer opens the volume. A traditional database would replay its redo log at this point. Does Aurora?',
      },
      view: 'log',
      focus: ['instance:W', 'group:1'],
      action: { label: 'Run the simulation' },
      until: {
        all: [
          { check: 'instance', id: 'W', is: 'open' },
          { check: 'epoch', atLeast: 2 },
        ],
      },
      outcome: {
        headline: 'No.',
        detail:
          'The volume opened after {took}, and the next LSN will be {next}, beyond the truncation range.',
        more: 'Segments reconstruct pages from the log on demand, so nothing has to be replayed at startup (SIGMOD 2017, §4.3). A common misconception is that Aurora has no write-ahead log. It has the log; what it skips is the replay.',
      },
      placeholders: {
        took: { of: { type: 'volume-opened' }, field: 'tookUs', as: 'duration' },
        next: { of: { type: 'volume-opened' }, field: 'next', as: 'name' },
      },
      claims: [
        { noted: { type: 'range-recorded', epoch: 2 } },
        { noted: { type: 'truncated' }, times: 4 },
        { noted: { type: 'recovery', phase: 'completing' } },
        { noted: { type: 'volume-opened', undo: 1 } },
        { not: { noted: { type: 'rolled-back' } } },
      ],
      presenterNotes:
        'The paper reports that recovery generally takes under 10 seconds, even after a crash at over 100,000 writes per second (SIGMOD 2017, §4.3). The LSN allocation limit is 10 million there and 1,000 here. Copying records to four segments before opening is Redoscope’s choice; the papers do not mention it.',
    },
    {
      id: 'undo',
      title: 'The unfinished transaction',
      intro: {
        headline:
          'The open transaction’s first update survived the crash, but it can never commit now.',
        detail: 'The writer must roll it back, which is called [[undo recovery|undo]].',
        more: 'Does a new client have to wait for that? Write one row.',
      },
      view: 'log',
      focus: ['instance:W', 'group:0'],
      action: { label: 'Write one row', acts: [insertOrder(7, 'milk')] },
      until: { all: [{ noted: { type: 'commit-returned' } }, { check: 'undone', instance: 'W' }] },
      outcome: {
        headline: 'No.',
        detail: 'The database opened before anything was undone.',
        more: 'The writer rolled back the old update with new redo records, like any other change, while it served the new client. Only the row being rolled back stayed locked until then.',
      },
      claims: [
        { noted: { type: 'rolled-back' } },
        { noted: { type: 'commit-returned' } },
        { not: { noted: { type: 'statement-failed' } } },
      ],
      presenterNotes:
        'Longer transactions leave more to undo, but they do not make the database slower to open.',
    },
  ],
};
