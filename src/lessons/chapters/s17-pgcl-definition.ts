import { IDLE_CONFIG } from '../../scenario/demonstrations/base-config.ts';
import { WRITE_DEMO_SCRIPTS } from '../../scenario/demonstrations/demonstrations-writes.ts';
import type { PositionedRun } from '../../scenario/preset-run.ts';
import type { MutationName } from '../../sim/aurora/settings/mutations.ts';
import { hostIds } from '../../sim/aurora/volume/topology.ts';
import { crashActs } from '../setup/lesson-acts.ts';
import { openingWithTimedActs } from '../setup/openings.ts';
import type { Chapter } from '../steps/step.ts';

const HOSTS_PER_ZONE = 4;
/** The LSN that this run assigns to record 104 of Figure 3 in SIGMOD 2018. */
const FIGURE_RECORD_104_LSN = 1005;
/**
 * The demo script sends the figure's first five records before this time, and the rest after it.
 */
const FIRST_FIVE_RECORDS_SENT_MS = 14;

/**
 * An opening that reproduces Figure 3 up to record 104. The nodes are partitioned from each other,
 * so that gossip cannot fill the figure's gaps.
 */
function figure3Opening(mutations: readonly MutationName[], atMs: number): PositionedRun {
  const script = WRITE_DEMO_SCRIPTS.find(({ id }) => id === 'figure-3');
  const hosts = hostIds(HOSTS_PER_ZONE);
  const isolateNodes = { op: 'partition', from: hosts, to: hosts, on: true } as const;
  const figureActs = (script?.acts ?? []).filter(([ms]) => ms < FIRST_FIVE_RECORDS_SENT_MS);
  return openingWithTimedActs(
    { ...script?.config?.(IDLE_CONFIG), mutations },
    [[0.5, isolateNodes], ...figureActs],
    atMs,
  );
}

/**
 * Crashes the writer and three of the six nodes of protection group 2, then restarts the writer.
 */
const crashAndRestartWriter = [
  ...crashActs(['W', 'A1', 'A2', 'C2']),
  { op: 'restore', target: 'W' } as const,
] as const;

export const PGCL_DEFINITION_CHAPTER: Chapter = {
  id: 's17',
  title: 'Figure 3 versus the text',
  minutes: 3,
  question: 'Does a record that is stored after a gap count toward the write quorum?',
  opening: figure3Opening(['per-record-with-max-scl'], 15.8),
  corrections: [],
  steps: [
    {
      id: 'drawn',
      title: 'The figure as drawn',
      intro: {
        headline:
          'Figure 3 of SIGMOD 2018 shows which [[segments|segment]] have which records, and this run reproduces its gaps.',
        detail:
          'The figure counts each record separately: four [[acks|acknowledgement]] make it durable.',
        more: 'Here, [[protection group (PG)|PG]] 2 has LSNs 1001, 1003, and 1005, which are 100, 102, and 104 in the figure. Nodes A2 and B2 never receive 1003, and B1 and C1 never receive 1005.',
      },
      view: 'log',
      focus: ['group:2'],
      prediction: {
        question: 'Counted that way, when does the commit at LSN 1005 return?',
        choices: [
          {
            text: 'When A2 and B2 have received 1003',
            feedback:
              'That would give four gap-free logs, as the paper’s text requires (§2.3). The figure does not ask for them.',
          },
          {
            text: 'When the acks in flight arrive',
            correct: true,
            feedback:
              'Four segments have 1003, and a different four have 1005. Only two have both.',
          },
          {
            text: 'When B1 and C1 have received 1005',
            feedback:
              'Four other segments already have it, and the figure counts them even after a gap.',
          },
        ],
      },
      action: { label: 'Run the simulation' },
      until: { noted: { type: 'commit-returned', lsn: FIGURE_RECORD_104_LSN } },
      outcome: {
        headline:
          'LSN 1005 got its fourth ack, so it became PG 2’s [[protection group complete LSN (PGCL)|PGCL]], the point up to which the group counts as durable.',
        detail:
          'The commit returned after {waited}. The paper reads its figure the same way, giving a PGCL of 104 (§2.3).',
        more: 'But two of those four segments, on A2 and B2, hold the record after a gap.',
      },
      placeholders: {
        waited: {
          of: { type: 'commit-returned', lsn: FIGURE_RECORD_104_LSN },
          field: 'waitedUs',
          as: 'duration',
        },
      },
      claims: [
        { noted: { type: 'pgcl', group: 2, to: FIGURE_RECORD_104_LSN } },
        { check: 'gap', segment: '2/b', open: true },
        { check: 'gap', segment: '2/d', open: true },
      ],
      presenterNotes:
        'In the Log view, go through PG 2’s segments one by one, and have the audience call out each SCL.',
    },
    {
      id: 'lost',
      title: 'Recover using SCLs',
      intro: {
        headline: 'Now the writer and nodes A1, A2, and C2 crash.',
        detail: 'Three segments of PG 2 remain, which is enough for [[crash recovery|recovery]].',
        more: 'In this run, recovery asks each for its [[segment complete LSN (SCL)|SCL]] and takes the highest. So commits counted individual records, but recovery counts only gap-free logs. Are the two rules compatible?',
      },
      view: 'log',
      focus: ['group:2', 'node:B2'],
      action: {
        label: 'Kill all four, then restart the writer',
        acts: crashAndRestartWriter,
      },
      until: { violated: 'I13' },
      outcome: {
        headline: 'No.',
        detail: 'B1 and C1 reported an SCL of 1003, and B2 reported 1001.',
        more: 'B2 does hold 1005, after its gap, but recovery did not ask about that and truncated the record. A client had already been told “committed”. The checker reports a violation of [[invariant]] I13: acknowledged commits must survive recovery.',
      },
      claims: [
        { noted: { type: 'recovery-points', annulled: 1 } },
        { noted: { type: 'recovery-answered', segment: '2/c', scl: 1003 } },
        { noted: { type: 'recovery-answered', segment: '2/e', scl: 1003 } },
        { noted: { type: 'recovery-answered', segment: '2/d', scl: 1001 } },
      ],
      presenterNotes:
        'Let the audience find the lost record in the picture before the checker reports it.',
    },
    {
      id: 'text',
      title: 'The rule as defined',
      intro: {
        headline:
          'The paper’s text defines a different rule: the [[PGCL]] is the highest LSN that the [[SCLs|SCL]] of four segments have reached.',
        detail: 'This run has the same records and gaps, but uses that rule.',
        more: 'Will the commit at LSN 1005 return?',
      },
      view: 'log',
      focus: ['group:2'],
      opening: figure3Opening([], 0.8),
      action: { label: 'Run the figure’s writes again' },
      until: {
        all: [
          { noted: { type: 'pgcl', group: 2, to: 1003 } },
          { check: 'gap', segment: '2/b', open: true },
          { check: 'gap', segment: '2/d', open: true },
          { check: 'clock', atLeastUs: 16_000 },
        ],
      },
      outcome: {
        headline: 'No.',
        detail: 'Four segments have LSN 1005, but its commit waits for gossip to fill a gap.',
        more: 'PG 2’s PGCL is 1003, and the [[volume complete LSN (VCL)|VCL]] is 1004. In the figure’s numbering these are 102 and 103, whereas the paper gives 104 for both.',
      },
      claims: [
        { noted: { type: 'vcl', to: 1004 } },
        { not: { noted: { type: 'commit-returned', lsn: FIGURE_RECORD_104_LSN } } },
        { noted: { type: 'commit-returned', lsn: 1004 } },
      ],
      presenterNotes:
        'Either way of counting can be made safe. The bug comes from mixing them: committing by individual records but recovering by SCLs.',
    },
    {
      id: 'kept',
      title: 'The same crash',
      intro: {
        headline: 'Now the same nodes crash.',
        detail:
          'Any three of the six segments include one of the four that were complete, so the highest [[SCL]] reported is never below an acknowledged commit.',
        more: 'Redoscope’s recovery also merges the individual records that the three segments hold, which can only preserve more of the log.',
      },
      view: 'log',
      focus: ['group:2'],
      action: {
        label: 'Kill all four, then restart the writer',
        acts: crashAndRestartWriter,
      },
      until: { noted: { type: 'recovery-points' } },
      outcome: {
        headline: 'No acknowledged commit is lost.',
        detail:
          'Recovery even keeps LSN 1005, because together the three segments have every record up to it.',
        more: 'It waits for a fourth segment before opening the volume. An unacknowledged commit may survive a crash; an acknowledged commit must.',
      },
      claims: [
        { not: { violated: 'I13' } },
        { noted: { type: 'recovery-points', vdl: FIGURE_RECORD_104_LSN, annulled: 0 } },
      ],
      presenterNotes:
        'A client that gets no reply to a commit does not know the outcome. Ask what it should do.',
    },
  ],
};
