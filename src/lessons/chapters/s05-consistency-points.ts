/** The steps that derive the PGCL, the VCL and the VDL from the logs of two protection groups. */
import {
  RAW_RECORDS_CONFIG,
  recordActs,
} from '../../scenario/demonstrations/demonstrations-writes.ts';
import { partitionAct } from '../../sim/aurora/script-builders.ts';
import { hostIds } from '../../sim/aurora/volume/topology.ts';
import { crashActs, dropNextMessageTo } from '../fault-acts.ts';
import type { ChapterStep } from './model/step.ts';
import { openingWithTimedActs, scheduleAt } from './setup/openings.ts';

const HOSTS = hostIds(4);
const RECOVERY_POINTS = { type: 'recovery-points' } as const;

/**
 * Writes LSNs 1001 to 1007. One mini-transaction spans both groups, so that the VCL differs from
 * the VDL and from both PGCLs. The partition keeps gossip from filling the gaps.
 */
const RAGGED_LOGS = openingWithTimedActs(
  { ...RAW_RECORDS_CONFIG, groups: 2, pagesPerGroup: 31 },
  [
    [0.5, partitionAct(HOSTS, HOSTS)],
    ...recordActs(1, 0, 'xxxxxx'),
    ...recordActs(3, 0, 'xxxxx.'),
    ...recordActs(5, 0, 'xxxx.x'),
    ...scheduleAt(7, dropNextMessageTo('0/d', '0/e', '0/f')),
    [7, { op: 'records', groups: [1, 0] }],
    ...recordActs(9, 1, 'xxxxxx'),
    ...recordActs(11, 0, 'x.....'),
  ],
  4.9,
);

export const CONSISTENCY_POINT_STEPS: readonly ChapterStep[] = [
  {
    id: 'pgcl',
    title: 'Six different logs',
    intro: {
      headline: 'Each record has a [[log sequence number (LSN)|LSN]].',
      detail:
        'This new cluster loses messages. A triangle marks each segment’s [[segment complete LSN (SCL)|SCL]]: its last record before a missing one.',
      subject: { parts: ['nodes'], label: 'numbered records, some missing', phrase: 'Each record' },
      more: 'Each row is one node’s log, and each column is one LSN. A cross marks a record that the segment missed. Every ack reports the segment’s SCL to the writer.',
    },
    group: 0,
    picture: {
      show: ['all columns', 'segments'],
      hide: ['mtrs', 'vcl', 'durable line', 'count', 'messages', 'other groups'],
    },
    opening: RAGGED_LOGS,
    action: { label: 'Send more records' },
    until: { noted: { type: 'acked', lsn: 1007 } },
    outcome: {
      headline: 'Four segments of PG 0 are complete up to {pgcl}.',
      detail:
        'Sort the SCLs: 1007, 1005, 1005, 1003, 1002, 1001. The fourth highest is the [[protection group complete LSN (PGCL)|PGCL]].',
      subject: {
        parts: ['machine:B2', 'nodes'],
        label: 'fourth highest SCL: 1003',
        phrase: 'The fourth highest',
      },
      more: 'Node C2 has 1003 too, but after a missing record, so it does not count. LSNs 1004 and 1006 are not missing: they belong to PG 1.',
    },
    placeholders: { pgcl: { of: { type: 'pgcl', group: 0 }, field: 'to', as: 'name' } },
    claims: [{ check: 'gap', segment: '0/f', open: true }],
    presenterNotes: 'Have the audience call out each SCL, and sort them on the board.',
  },
  {
    id: 'vcl',
    title: 'Two groups, one log',
    intro: {
      headline: 'The [[volume complete LSN (VCL)|VCL]] covers both groups.',
      detail:
        'The PGCL is 1003 in PG 0 and 1006 in PG 1. The VCL stops before the first record above its own group’s PGCL: 1005.',
      subject: {
        parts: ['marker:vcl'],
        label: 'both groups complete to here',
        phrase: 'covers both groups',
      },
      more: 'The volume is the database’s whole storage. The writer reads its log in LSN order, across all groups. Nothing is lost in PG 1, so will another record there move the VCL?',
    },
    picture: {
      show: ['all columns', 'segments'],
      hide: ['count', 'messages'],
    },
    action: {
      label: 'Send 1008 to PG 1',
      acts: [{ op: 'records', groups: [1] }],
    },
    until: { noted: { type: 'pgcl', group: 1, to: 1008 } },
    outcome: {
      headline: 'The VCL stays at 1004, inside a [[mini-transaction|MTR]].',
      detail:
        'Records 1004 and 1005 form one change, which counts only whole. So the [[volume durable LSN (VDL)|VDL]], which commits wait for, is 1003.',
      subject: {
        parts: ['marker:vdl', 'marker:vcl'],
        label: 'only whole changes are durable',
        phrase: 'counts only whole',
      },
      more: 'LSN 1004 has a quorum in PG 1, but 1005 has none in PG 0. So the VCL is neither group’s PGCL. The VDL is the last end of a mini-transaction, drawn as a diamond, at or below the VCL.',
    },
    claims: [{ not: { noted: { type: 'vcl' } } }],
    presenterNotes:
      'Ask why the VCL is not the lowest PGCL. Answer: a group that receives no writes would hold it back forever.',
  },
  {
    id: 'recovered',
    title: 'After a crash',
    intro: {
      headline: 'Now kill the writer and node A1.',
      detail:
        'The restarted writer has forgotten every ack, so [[crash recovery|recovery]] asks the segments for their SCLs. Will it find the same VDL, 1003?',
      subject: {
        parts: ['machine:W', 'machine:A1'],
        label: 'crashes next, with A1',
        phrase: 'the writer and node A1',
      },
      more: 'Finding every commit takes only three segments of each group, a [[read quorum]]. Reopening for writes takes four.',
    },
    picture: {
      show: ['all columns', 'segments'],
      hide: ['epochs', 'messages'],
    },
    action: {
      label: 'Kill both, restart the writer',
      acts: [...crashActs(['W', 'A1']), { op: 'restore', target: 'W' }],
    },
    until: { noted: RECOVERY_POINTS },
    outcome: {
      headline: 'The new VDL is higher: {vdl}.',
      detail:
        'Recovery starts from each group’s highest SCL, not the fourth highest, because a committed record may be on only one of the segments that reply.',
      subject: {
        parts: ['marker:vdl', 'marker:old-vdl'],
        label: 'the recovered VDL',
        phrase: 'is higher',
      },
      more: 'So 1005 survives, although it never had four acks. No reply has 1007, so the log ends before it, and 1008 is discarded.',
    },
    placeholders: { vdl: { of: RECOVERY_POINTS, field: 'vdl', as: 'name' } },
    claims: [{ noted: { ...RECOVERY_POINTS, vdl: 1006, annulled: 1 } }],
    presenterNotes:
      'An unacknowledged commit may survive a crash; an acknowledged commit must. Ask what would have survived if A1 had replied.',
  },
];
