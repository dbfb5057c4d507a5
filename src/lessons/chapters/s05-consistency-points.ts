/** The steps of chapter 5 that derive the PGCL, the VCL and the VDL from the logs of two groups. */
import {
  RAW_RECORDS_CONFIG,
  recordActs,
} from '../../scenario/demonstrations/demonstrations-writes.ts';
import { hostIds } from '../../sim/aurora/volume/topology.ts';
import { crashActs, dropNextMessageTo } from '../setup/lesson-acts.ts';
import { openingWithTimedActs } from '../setup/openings.ts';
import type { StoryStep } from '../steps/step.ts';

const HOSTS = hostIds(4);
const RECOVERY_POINTS = { type: 'recovery-points' } as const;

/**
 * Writes LSNs 1001 to 1007. One mini-transaction spans both groups, so that the VCL differs from
 * the VDL and from both PGCLs. The partition keeps gossip from filling the gaps.
 */
const RAGGED_LOGS = openingWithTimedActs(
  { ...RAW_RECORDS_CONFIG, groups: 2, pagesPerGroup: 31 },
  [
    [0.5, { op: 'partition', from: HOSTS, to: HOSTS, on: true }],
    ...recordActs(1, 0, 'xxxxxx'),
    ...recordActs(3, 0, 'xxxxx.'),
    ...recordActs(5, 0, 'xxxx.x'),
    ...dropNextMessageTo('0/d', '0/e', '0/f').map((act) => [7, act] as const),
    [7, { op: 'records', groups: [1, 0] }],
    ...recordActs(9, 1, 'xxxxxx'),
    ...recordActs(11, 0, 'x.....'),
  ],
  4.9,
);

export const CONSISTENCY_POINT_STEPS: readonly StoryStep[] = [
  {
    id: 'pgcl',
    title: 'Six different logs',
    intro: {
      headline:
        'In this new cluster, the network loses messages, so the six segments of PG 0 have different logs.',
      detail: 'Each row of the Log view is one segment, and a cross marks a record that it missed.',
      more: 'A segment’s acks report its [[segment complete LSN (SCL)|SCL]]: its last record before any gap. Send more records. Up to which LSN does a write quorum have all of them?',
    },
    view: 'log',
    focus: ['group:0'],
    opening: RAGGED_LOGS,
    action: { label: 'Send the records' },
    until: { noted: { type: 'acked', lsn: 1007 } },
    outcome: {
      headline: 'Sort the six SCLs: 1007, 1005, 1005, 1003, 1002, 1001.',
      detail: 'The fourth highest is {pgcl}, so four segments have every record up to there.',
      more: 'That is the [[protection group complete LSN (PGCL)|PGCL]]. Node C2 has 1003 too, but after a gap, so it does not count. LSNs 1004 and 1006 are not gaps: they belong to PG 1.',
    },
    placeholders: { pgcl: { of: { type: 'pgcl', group: 0 }, field: 'to', as: 'name' } },
    claims: [{ check: 'gap', segment: '0/f', open: true }],
    presenterNotes: 'Have the audience call out each SCL, and sort them on the board.',
  },
  {
    id: 'vcl',
    title: 'Two groups, one log',
    intro: {
      headline:
        'The writer takes the fourth highest SCL of each group: 1003 in PG 0 and 1006 in PG 1.',
      detail:
        'Then it reads the whole log in order, and stops before the first record that is above its own group’s PGCL. That point is the [[volume complete LSN (VCL)|VCL]].',
      more: 'Send LSN 1008 to PG 1, where nothing is lost. Does the VCL move?',
    },
    view: 'log',
    focus: ['group:0', 'group:1'],
    action: {
      label: 'Send a record to PG 1',
      acts: [{ op: 'records', groups: [1] }],
    },
    until: { noted: { type: 'pgcl', group: 1, to: 1008 } },
    outcome: {
      headline: 'No.',
      detail: 'LSN 1004 has a quorum in PG 1, but 1005 has none in PG 0, so the VCL stays at 1004.',
      more: 'That is neither group’s PGCL. Those two records form one [[mini-transaction|MTR]], and half of one is useless. Commits therefore wait for the [[volume durable LSN (VDL)|VDL]]: the last end of a mini-transaction, drawn as a diamond, at or below the VCL. The VDL is 1003.',
    },
    claims: [{ not: { noted: { type: 'vcl' } } }],
    presenterNotes:
      'Ask why the VCL is not the lowest PGCL. Answer: a group that receives no writes would hold it back forever.',
  },
  {
    id: 'recovered',
    title: 'The same logs after a crash',
    intro: {
      headline: 'Kill the writer and node A1.',
      detail:
        'The restarted writer has forgotten every ack, so [[crash recovery|recovery]] asks the segments for their SCLs.',
      more: 'It needs replies from only three of each group, a [[read quorum]]. Will it arrive at the same VDL, 1003?',
    },
    view: 'log',
    focus: ['group:0', 'group:1'],
    action: {
      label: 'Kill both, then restart the writer',
      acts: [...crashActs(['W', 'A1']), { op: 'restore', target: 'W' }],
    },
    until: { noted: RECOVERY_POINTS },
    outcome: {
      headline:
        'No, the new VDL is {vdl}. Recovery uses another rule: it starts from the highest SCL among each group’s replies, not the fourth highest, because a committed record may be on only one of three segments.',
      detail: 'So 1005 survives, although it never had four acks.',
      more: 'No reply has 1007, so the log ends before it, and 1008 is discarded.',
    },
    placeholders: { vdl: { of: RECOVERY_POINTS, field: 'vdl', as: 'name' } },
    claims: [{ noted: { ...RECOVERY_POINTS, vdl: 1006, annulled: 1 } }],
    presenterNotes:
      'An unacknowledged commit may survive a crash; an acknowledged commit must. Ask what would have survived if A1 had replied.',
  },
];
