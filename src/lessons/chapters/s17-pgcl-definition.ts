import { WRITE_DEMO_SCRIPTS } from '../../scenario/demonstrations/demonstrations-writes.ts';
import type { PositionedRun } from '../../scenario/preset-run.ts';
import { partitionAct } from '../../sim/aurora/script-builders.ts';
import type { MutationName } from '../../sim/aurora/settings/mutations.ts';
import { hostIds } from '../../sim/aurora/volume/topology.ts';
import { partsOf } from '../../text/subject.ts';
import { crashActs, restartActs } from '../fault-acts.ts';
import { type Chapter, quiz, stepsWith } from './model/step.ts';
import { COMMIT_RETURNED, COMMIT_WAIT } from './setup/commits.ts';
import { openingWithTimedActs } from './setup/openings.ts';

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
  const figureActs = (script?.acts ?? []).filter(([ms]) => ms < FIRST_FIVE_RECORDS_SENT_MS);
  return openingWithTimedActs(
    { ...script?.config, mutations },
    [[0.5, partitionAct(hosts, hosts)], ...figureActs],
    atMs,
  );
}

/** The nodes are three of the six of protection group 2. */
const VICTIMS = ['W', 'A1', 'A2', 'C2'];
const ABOUT_TO_CRASH = { parts: partsOf('machine', VICTIMS), label: 'these four crash next' };
const CRASH_AND_RECOVER = {
  label: 'Kill all four, then recover',
  acts: [...crashActs(VICTIMS), ...restartActs(['W'])],
};

const FIGURE_COMMIT = { ...COMMIT_RETURNED, lsn: FIGURE_RECORD_104_LSN };

const FIGURE_PICTURE = {
  hide: ['services', 'mtrs'],
} as const;

export const PGCL_DEFINITION_CHAPTER: Chapter = {
  id: 's17',
  title: 'Figure 3 versus the text',
  minutes: 3,
  question: 'Does a record that is stored after a gap count toward the write quorum?',
  opening: figure3Opening(['per-record-with-max-scl'], 15.8),
  corrections: [],
  steps: stepsWith({ group: 2, picture: FIGURE_PICTURE }, [
    {
      id: 'drawn',
      title: 'The figure as drawn',
      intro: {
        headline: 'This run counts acks per record, as a paper’s figure does.',
        detail:
          'In [[protection group (PG)|PG]] 2, nodes A2 and B2 never receive LSN 1003. B1 and C1 never receive 1005.',
        subject: { parts: ['logs'], label: 'the segments’ logs', phrase: 'per record' },
        more: 'Figure 3 of SIGMOD 2018 shows which [[segments|segment]] have which records, and this run reproduces its gaps. The figure counts each record separately: four [[acks|acknowledgement]] make it durable. PG 2 has LSNs 1001, 1003, and 1005, which are 100, 102, and 104 in the figure.',
      },
      // The writer's hexagon counts SCLs, which this run's commits ignore.
      picture: { ...FIGURE_PICTURE, hide: [...FIGURE_PICTURE.hide, 'count'] },
      prediction: quiz({
        question: 'Counting per record, when does the commit at 1005 return?',
        choices: {
          'When A2 and B2 have received 1003':
            'That would give four gap-free logs, as the paper’s text requires (§2.3). The figure does not ask for them.',
          'When the acks in flight arrive':
            'Four segments have 1003, and a different four have 1005. Only two have both.',
          'When B1 and C1 have received 1005':
            'Four other segments already have it, and the figure counts them even after a gap.',
        },
        answer: 'When the acks in flight arrive',
      }),
      action: { label: 'Deliver the acks' },
      until: { noted: FIGURE_COMMIT },
      outcome: {
        headline: 'LSN 1005 got four acks, so its commit returned.',
        detail: 'But A2 and B2 hold it after a gap. Only two segments are complete up to 1005.',
        subject: {
          parts: ['record:A2', 'record:B2', 'marker:vdl'],
          label: 'counted, despite the gap',
          phrase: 'A2 and B2',
        },
        more: 'The commit took {waited}. LSN 1005 became PG 2’s [[protection group complete LSN (PGCL)|PGCL]], the point up to which the group counts as durable. The paper reads its figure the same way, giving a PGCL of 104 (§2.3).',
      },
      placeholders: { waited: { ...COMMIT_WAIT, of: FIGURE_COMMIT } },
      claims: [
        { noted: { type: 'pgcl', group: 2, to: FIGURE_RECORD_104_LSN } },
        { check: 'gap', segment: '2/b', open: true },
        { check: 'gap', segment: '2/d', open: true },
      ],
      presenterNotes:
        'Go through PG 2’s segments one by one, and have the audience call out each SCL.',
    },
    {
      id: 'lost',
      title: 'Recover using SCLs',
      intro: {
        headline: 'Next, the writer and nodes A1, A2, and C2 will crash.',
        detail:
          'The restarted writer must find the log’s end: [[crash recovery|recovery]]. Here it takes the highest [[segment complete LSN (SCL)|SCL]] of the remaining three.',
        subject: { ...ABOUT_TO_CRASH, phrase: 'will crash' },
        more: 'Three segments of PG 2 should be enough to find every commit. But in this run, commits count individual records, while recovery counts only gap-free logs. Are the two rules compatible?',
      },
      action: CRASH_AND_RECOVER,
      until: { violated: 'I13' },
      outcome: {
        headline: 'Mixing the two rules lost the commit at 1005.',
        detail:
          'The highest SCL was 1003. B2 holds 1005 after its gap, but recovery discarded it, although a client had been told “committed”.',
        subject: {
          parts: ['record:B2', 'marker:vdl'],
          label: 'committed 1005 is lost',
          phrase: 'lost the commit',
        },
        more: 'B1 and C1 reported an SCL of 1003, and B2 reported 1001. A checker tests every [[invariant]], a rule that must hold after every event. It reports a violation of I13: acknowledged commits must survive recovery.',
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
        headline: 'Now the same writes run under the correct rule.',
        detail:
          'The paper’s text counts only gap-free logs: four [[SCLs|SCL]] must reach a record. Will the commit at 1005 return?',
        subject: { parts: ['logs'], label: 'only gap-free logs count', phrase: 'the correct rule' },
        more: 'The text defines the [[PGCL]] as the highest LSN that the SCLs of four segments have reached (SIGMOD 2018, §2.3). This run has the same records and gaps as before.',
      },
      opening: figure3Opening([], 0.8),
      action: { label: 'Repeat the writes' },
      until: [
        { noted: { type: 'pgcl', group: 2, to: 1003 } },
        { check: 'gap', segment: '2/b', open: true },
        { check: 'gap', segment: '2/d', open: true },
        { check: 'clock', atLeastUs: 16_000 },
      ],
      outcome: {
        headline: 'Four segments have 1005, but its commit waits.',
        detail: 'Only two of them have no gap before it. It must wait until gossip fills the gaps.',
        subject: {
          parts: ['count', 'nodes'],
          label: 'only two complete logs: it waits',
          phrase: 'its commit waits',
        },
        more: 'PG 2’s PGCL is 1003, and the [[volume complete LSN (VCL)|VCL]] is 1004. In the figure’s numbering these are 102 and 103, whereas the paper gives 104 for both.',
      },
      claims: [
        { noted: { type: 'vcl', to: 1004 } },
        { not: { noted: FIGURE_COMMIT } },
        { noted: { type: 'commit-returned', lsn: 1004 } },
      ],
      presenterNotes:
        'Either way of counting can be made safe. The bug comes from mixing them: committing by individual records but recovering by SCLs.',
    },
    {
      id: 'kept',
      title: 'The same crash',
      intro: {
        headline: 'The writer and the same three nodes will crash again.',
        detail:
          'Any three segments include one of the four complete ones. So their highest [[SCL]] is never below an acknowledged commit.',
        subject: { ...ABOUT_TO_CRASH, phrase: 'crash again' },
        more: 'Redoscope’s recovery also merges the individual records that the three segments hold, which can only preserve more of the log.',
      },
      action: CRASH_AND_RECOVER,
      until: { noted: { type: 'recovery-points' } },
      outcome: {
        headline: 'No acknowledged commit is lost.',
        detail:
          'Recovery even keeps 1005, because it merges the three replies, which together have every record up to it.',
        subject: {
          parts: ['marker:vdl', 'logs'],
          label: 'every commit is kept',
          phrase: 'No acknowledged commit',
        },
        more: 'Reopening for writes takes a fourth segment. An unacknowledged commit may survive a crash; an acknowledged commit must.',
      },
      claims: [
        { not: { violated: 'I13' } },
        { noted: { type: 'recovery-points', vdl: FIGURE_RECORD_104_LSN, annulled: 0 } },
      ],
      presenterNotes:
        'A client that gets no reply to a commit does not know the outcome. Ask what it should do.',
    },
  ]),
};
