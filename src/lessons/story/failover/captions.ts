import type { FailoverRecordings, Sample, SideState } from '../../../analysis/failover/model.ts';
import { failoverModelAt } from '../../../analysis/failover/model-at.ts';
import { BYTES_PER_MB, REPLAY_BYTES_PER_SECOND } from '../../../sim/mysql/config.ts';
import { formatNumber } from '../../../text/format.ts';
import { formatRedo } from '../../../text/redo-size.ts';
import { quoteWord } from '../../../text/word.ts';
import type { CaptionText, QuestionMoment } from '../../kit/question.ts';
import { wordAt } from '../word-run.ts';
import type { Results } from './recordings.ts';

export const PROMPT: CaptionText = {
  id: 'faster.prompt',
  claim: {},
  headline: 'Both writers crash under load. Which database reopens first?',
  detail: 'Aurora promotes a replica. RDS Multi-AZ starts MySQL’s standby. Their timers are equal.',
  subject: { parts: ['figure:aurora-target', 'figure:mysql-target'], phrase: 'Which database' },
};

const LOAD_DETAILS = [
  'Every commit is durable, because its redo is on disk. Only the pages lag behind.',
  'MySQL writes changed pages in the background. A checkpoint then records that the log before it is no longer needed, so the backlog rises and falls. The log’s size only caps it: if the log fills up, writes wait.',
  'The simulated database is small, so its half-second burst stands for minutes of load, and its few records for megabytes of real redo, on both sides.',
];

/** With fewer than this share of Aurora's commits, MySQL's full log is the point. */
const SLOWED_SHARE = 0.8;

const isBeforeCrash = ({ state }: Sample<SideState>): boolean => state.writer.status === 'open';

/** The recordings must reach the crash. */
export function loadText({ aurora, mysql }: FailoverRecordings): CaptionText {
  const [commits = 0, mysqlCommits = 0] = [aurora, mysql].map(
    ({ samples }) => samples.at(-1)?.state.commits,
  );
  const { logBytes, wasAtPeak } = mysql;
  if (mysqlCommits < SLOWED_SHARE * commits)
    return {
      id: 'faster.log-full',
      step: 'Load',
      claim: { writer: 'W', mysql: { logMb: logBytes / BYTES_PER_MB, hasFilledLog: true } },
      headline: `MySQL’s ${formatRedo(logBytes)} log keeps filling up.`,
      detail: `Writes then wait for a checkpoint. None is lost, but only ${mysqlCommits} have committed so far, against Aurora’s ${commits}.`,
      subject: { parts: ['figure:mysql-pile'], phrase: 'keeps filling up' },
      more: LOAD_DETAILS,
    };
  const backlog = mysql.samples.findLast(isBeforeCrash)?.state.pile.records ?? 0;
  const nodes = aurora.samples.findLast(isBeforeCrash)?.state.nodes ?? [];
  const isLevel = nodes.some(({ pile }) => pile.records >= backlog);
  return {
    id: 'faster.load',
    step: 'Load',
    claim: {
      writer: 'W',
      commits: { min: commits },
      ...(wasAtPeak && { mysql: { crashesAtPeak: true } }),
    },
    headline: isLevel
      ? 'At this load, MySQL’s backlog is no larger than Aurora’s.'
      : 'MySQL’s backlog grows with the load. Aurora’s stays low.',
    detail: `A backlog is redo that no stored page has yet.${wasAtPeak ? ' We crash at its peak, MySQL’s worst moment.' : ''}`,
    subject: { parts: ['figure:aurora-piles', 'figure:mysql-pile'], phrase: 'MySQL’s backlog' },
    more: LOAD_DETAILS,
  };
}

export const waitText = (): CaptionText => ({
  id: 'faster.wait',
  step: 'Crash',
  claim: {
    starting: ['R1'],
    cachedPages: { instance: 'R1', pages: { min: 1 } },
    mysql: { isOpen: false },
  },
  headline: 'MySQL’s backlog waits: its disks cannot apply redo.',
  detail: 'Aurora’s nodes can. Its replica restarts to become the writer, and keeps its cache.',
  subject: { parts: ['figure:mysql-pile', 'figure:aurora-piles'], phrase: 'MySQL’s backlog' },
  more: [
    'A replica runs read-only, and Aurora restarts its database process to promote it. Its cache lives outside that process (Aurora User Guide, “Survivable page cache”). MySQL’s standby was not running, so it starts with an empty cache.',
    'A storage node writes a new page once it has more than a few records for it. The rest can wait, because the node applies them whenever the page is read.',
  ],
});

export function replayText(recordings: FailoverRecordings, moment: QuestionMoment): CaptionText {
  const { node, appliedRecords = 0 } =
    failoverModelAt(recordings, moment.position.timeUs).servedPage ?? {};
  const word = wordAt(moment);
  const isBuilt = node !== undefined && appliedRecords > 0;
  const example = isBuilt ? `, as ${node} just did for ${quoteWord(word)}` : '';
  return {
    id: 'faster.replay',
    step: 'Recovery',
    claim: {
      writer: 'R1',
      mysql: { isOpen: false },
      ...(isBuilt && { served: { node, records: appliedRecords }, valueRead: word }),
    },
    headline: 'Aurora is open. MySQL is still replaying its log.',
    detail: `Aurora has nothing to replay: storage builds a page when asked${example}.`,
    subject: { parts: ['figure:mysql-pile'], phrase: 'still replaying' },
    more: [
      'Aurora’s new writer only asks where the log ends. The SIGMOD 2017 paper reports a recovery of generally under 10\u00a0s, even after a crash at over 100,000 writes per second (§4.3).',
      `MySQL must apply all redo since its last checkpoint before it accepts a connection. Its speed here, ${formatNumber(REPLAY_BYTES_PER_SECOND / 1e6)} MB/s, is our setting.`,
    ],
  };
}

export function openedText({ mysql }: Results): CaptionText {
  const replaySeconds = Number(((mysql.result.openUs - mysql.result.restartedUs) / 1e6).toFixed(1));
  return {
    id: 'faster.opened',
    step: 'Result',
    claim: { keepsCommits: true, mysql: { isOpen: true, replaySeconds, keepsCommits: true } },
    headline: `MySQL’s replay took ${replaySeconds}\u00a0s. Neither has lost a commit.`,
    detail: 'Replay grows with the backlog, which the log’s size only caps. Try another load.',
    subject: { parts: ['figure:mysql-target', 'figure:chart'], phrase: 'MySQL’s replay' },
    more: [
      'An ordinary MySQL replica needs no such replay. But it gets the binlog asynchronously, so it may lack the last commits when the primary fails. The standby’s disks have every commit, because each one waits for them.',
      'Both roll back unfinished transactions after they open. Clients must also find the new writer, which these times leave out.',
      'A smaller log caps the backlog sooner, but makes writes wait. Compare’s “Crash during a burst” lets you choose its size.',
    ],
  };
}
