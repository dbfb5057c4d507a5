import type { ClusterOptions } from '../../analysis/cluster/options.ts';
import {
  BEGIN,
  NO_FAILURE_DETECTION,
  sqlAct,
  updateOrderStatement,
  userSessionId,
} from '../../scenario/demonstrations/demonstration.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { partitionAct } from '../../sim/aurora/script-builders.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { type Chapter, quiz } from './model/step.ts';
import { COMMIT_RETURNED } from './setup/commits.ts';
import { insertOrder } from './setup/lesson-acts.ts';
import { idleClusterOpening, openingAfterActs } from './setup/openings.ts';

const partitionWriterFromGroup0 = (on: boolean): Act =>
  partitionAct(['W'], ['A1', 'A2', 'B1', 'B2', 'C1', 'C2'], on);

/** The records of the update that the partition keeps from storage. */
const PARTITIONED_LSNS = [1003, 1004];

const LOGS_PICTURE: ClusterOptions = {
  show: ['axis', 'segments'],
  hide: ['services', 'mtrs'],
};
const RECOVERY_PICTURE: ClusterOptions = { ...LOGS_PICTURE, follows: 'recovery' };

/** Frames the lost records once later ones have been stored. */
function gapPicture({ groups }: ClusterView): ClusterOptions {
  const stored = groups.flatMap(({ segments }) => segments.flatMap(({ recent }) => recent));
  const isGap = (lsn: number) => !stored.includes(lsn) && stored.some((later) => later > lsn);
  const markers = PARTITIONED_LSNS.filter(isGap).map(
    (lsn) => ({ id: `gap-${lsn}`, lsn, wordings: [], tone: 'fail', isFrame: true }) as const,
  );
  return { ...LOGS_PICTURE, markers };
}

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
      title: 'An open transaction',
      intro: {
        headline: 'A transaction has updated a row, but has not committed.',
        detail:
          'The writer sent its [[redo records|redo record]] to [[protection group (PG)|PG]] 0 anyway. Can they become durable without a commit?',
        subject: {
          parts: ['records', 'messages:redo'],
          label: 'an update without a commit',
          phrase: 'has not committed',
        },
      },
      group: 0,
      picture: LOGS_PICTURE,
      action: { label: 'Wait for the acks' },
      until: [{ noted: { type: 'vdl' } }, { check: 'open transactions', atLeast: 1 }],
      outcome: {
        headline: 'The update is durable, but not committed.',
        detail:
          'The [[volume durable LSN (VDL)|VDL]] has reached {vdl}, the update’s last record. Its records will survive a crash, but the transaction is still open.',
        subject: {
          parts: ['marker:vdl', 'records'],
          label: 'durable up to here',
          phrase: 'The update',
        },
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
        headline: 'Next, a partition cuts the writer off from PG 0.',
        detail:
          'The open transaction will update another row there. Then a second client will insert a row in PG 1, whose nodes are still reachable.',
        subject: {
          parts: ['machine:W'],
          label: 'the writer: still connected',
          phrase: 'a partition',
        },
      },
      group: 1,
      picture: gapPicture,
      prediction: quiz({
        question: 'If the writer crashes after both writes, which records survive?',
        choices: {
          'Every record on some node’s disk':
            'PG 1’s records follow a gap that no segment can fill. Keeping them would apply later changes without the earlier ones.',
          'The records up to the VDL':
            'Up to the VDL, nothing is missing. Recovery can keep later records until it finds a gap, but here the gap comes first.',
          'Only those of committed transactions':
            'The open transaction’s first update is durable, so its records survive. Rolling it back is a separate, later step.',
        },
        answer: 'The records up to the VDL',
      }),
      action: {
        label: 'Partition and write twice',
        acts: [
          partitionWriterFromGroup0(true),
          sqlAct(userSessionId(3), 'cluster', updateOrderStatement(2180, 'lost')),
          insertOrder(6, 'tea'),
        ],
      },
      until: [{ noted: { type: 'commit-queued' } }, { noted: { type: 'acked', copies: 4 } }],
      outcome: {
        headline: 'The insert has four acks, yet its commit waits.',
        detail:
          'The earlier PG 0 records reached no segment, so the [[VDL]] cannot pass that gap. A crash now would discard everything after it.',
        subject: {
          parts: ['marker:gap-1003', 'marker:gap-1004', 'count'],
          label: 'this gap holds the commit back',
          phrase: 'that gap',
        },
        more: 'A record is durable only when all earlier records, in every protection group, are durable too. No commit above the VDL has been acknowledged.',
      },
      claims: [
        { not: { noted: { type: 'vdl' } } },
        { not: { noted: COMMIT_RETURNED } },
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
        headline: 'Only the writer’s memory holds the missing records.',
        detail: 'A crash also erases its cache, its locks, and the VDL that it computed from acks.',
        subject: {
          parts: ['machine:W', 'marker:gap-1003', 'marker:gap-1004'],
          label: 'the missing records are only here',
          phrase: 'memory',
        },
        more: 'The writer loses its commit queue and two LSNs. One is the [[volume complete LSN (VCL)|VCL]], up to which every record in every protection group has reached a write quorum. The other is the [[VDL]]: the end of the last whole [[mini-transaction|MTR]] at or below the VCL.',
      },
      group: 1,
      picture: gapPicture,
      action: { label: 'Kill the writer', acts: [{ op: 'crash', target: 'W' }] },
      until: { check: 'instance', id: 'W', is: 'down' },
      outcome: {
        headline: 'Only the segments’ disks remain, and the gap is permanent.',
        detail:
          'The client that inserted a row got no reply to its commit. It cannot know whether the row will survive.',
        subject: {
          parts: ['marker:gap-1003', 'marker:gap-1004'],
          label: 'records on no disk',
          phrase: 'is permanent',
        },
      },
      claims: [{ check: 'instance', id: 'W', is: 'down' }, { not: { noted: COMMIT_RETURNED } }],
      presenterNotes:
        'Ask which parts of the lost state can be recomputed, and from what. The buffer cache is lost here because the whole host crashes. It lives in a separate process, so it survives a crash of the database engine alone: try ALTER SYSTEM CRASH INSTANCE.',
    },
    {
      id: 'ask',
      title: 'Recovery starts',
      intro: {
        headline: '[[Crash recovery|recovery]] first raises the epoch, then queries the segments.',
        detail:
          'Every request carries the [[epoch]], a number. A segment that replies rejects older epochs from then on, which locks out any old writer.',
        subject: {
          parts: ['machine:W'],
          label: 'restarts with a higher epoch',
          phrase: 'first raises',
        },
        more: 'Locking out an old writer that may still be running is called [[fencing]]. The restarted writer asks the segments of every protection group which records they have.',
      },
      group: 1,
      picture: RECOVERY_PICTURE,
      action: {
        label: 'Reconnect and restart',
        acts: [partitionWriterFromGroup0(false), { op: 'restore', target: 'W' }],
      },
      until: { noted: { type: 'recovery-points' } },
      outcome: {
        headline: 'The recomputed VDL is {vdl}: the gap stops it again.',
        detail:
          'A [[read quorum]] replied in every group, and none had the missing records. The {annulled} records after the gap will be discarded.',
        subject: {
          parts: ['marker:vdl', 'logs'],
          label: 'the log ends at the gap',
          phrase: 'stops it again',
        },
        more: 'A read quorum, three of six segments, overlaps every write quorum. So recovery starts from each group’s highest [[segment complete LSN (SCL)|SCL]], not the fourth highest, to recompute the [[VCL]] and the [[VDL]]. Redoscope also merges the replies’ records, which can keep more.',
      },
      placeholders: {
        vdl: { of: { type: 'recovery-points' }, field: 'vdl', as: 'name' },
        annulled: { of: { type: 'recovery-points' }, field: 'annulled', as: 'number' },
      },
      claims: [
        { noted: { type: 'epoch-raised', epoch: 2 } },
        ...[0, 1, 2, 3].map(
          (group) =>
            ({ noted: { type: 'recovery-answered', group, hasReadQuorum: true } }) as const,
        ),
        { noted: { type: 'recovery-points', annulled: { atLeast: 2 } } },
      ],
      presenterNotes:
        'Raising the epoch before querying the segments is Redoscope’s choice. The 2018 paper describes the opposite order (§2.4), and “When to fence the old writer” shows how that can lose a commit.',
    },
    {
      id: 'cut',
      title: 'The end of the log',
      intro: {
        headline: 'Recovery annuls the log’s end with a [[truncation range|truncated]].',
        detail:
          'The range covers every LSN above the VDL that the old writer could have used. Segments store it, and ignore records that arrive late.',
        subject: {
          parts: ['marker:vdl', 'logs'],
          label: 'everything after this is annulled',
          phrase: 'the log’s end',
        },
        more: 'The range ends at the old writer’s [[LSN allocation limit|LAL]]. Redoscope also copies the surviving records to four segments in every group. Then the writer opens the volume. A traditional database would replay its redo log at this point.',
      },
      group: 1,
      picture: RECOVERY_PICTURE,
      action: { label: 'Finish the recovery' },
      until: [
        { check: 'instance', id: 'W', is: 'open' },
        { check: 'epoch', atLeast: 2 },
      ],
      outcome: {
        headline: 'The volume opened after {took}, with no log replay.',
        detail:
          'Segments reconstruct pages from the log on demand. The next LSN will be {next}, beyond the truncation range.',
        subject: {
          parts: ['machine:W'],
          label: 'the recovered writer',
          phrase: 'no log replay',
        },
        more: 'Nothing has to be replayed at startup (SIGMOD 2017, §4.3). A common misconception is that Aurora has no write-ahead log. It has the log; what it skips is the replay.',
      },
      placeholders: {
        took: { of: { type: 'volume-opened' }, field: 'tookUs', as: 'duration' },
        next: { of: { type: 'volume-opened' }, field: 'next', as: 'name' },
      },
      claims: [
        { noted: { type: 'range-recorded', epoch: 2 } },
        { noted: { type: 'truncated' }, times: 4 },
        { noted: { type: 'volume-opened', undo: 1 } },
        { not: { noted: { type: 'rolled-back' } } },
      ],
      presenterNotes:
        'The paper reports that recovery generally takes under 10 seconds, even after a crash at over 100,000 writes per second (SIGMOD 2017, §4.3). The LSN allocation limit is 10 million there and 1,000 here. Copying records to four segments before opening is Redoscope’s choice; the papers do not mention it.',
    },
    {
      id: 'undo',
      title: 'After recovery',
      intro: {
        headline: 'The open transaction’s first update survived, but can never commit.',
        detail:
          'The writer must roll it back, which is called [[undo recovery|undo]]. Does a new client have to wait for that?',
        subject: {
          parts: ['logs'],
          label: 'logs with the open update',
          phrase: 'first update survived',
        },
      },
      group: 0,
      picture: LOGS_PICTURE,
      action: { label: 'Write one row', acts: [insertOrder(7, 'milk')] },
      until: [{ noted: COMMIT_RETURNED }, { check: 'undone', instance: 'W' }],
      outcome: {
        headline: 'The writer rolled back while it served the new client.',
        detail:
          'The rollback is logged as new redo records, like any other change. Only the row being rolled back stayed locked meanwhile.',
        subject: {
          parts: ['machine:W', 'client'],
          label: 'the writer: already open',
          phrase: 'rolled back',
        },
        more: 'The database opened before anything was undone. Longer transactions leave more to undo, but do not make it slower to open.',
      },
      claims: [
        { noted: { type: 'rolled-back' } },
        { noted: COMMIT_RETURNED },
        { not: { noted: { type: 'statement-failed' } } },
      ],
      presenterNotes:
        'Longer transactions leave more to undo, but they do not make the database slower to open.',
    },
  ],
};
