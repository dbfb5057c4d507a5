import { failoverModelAt } from '../../../analysis/failover/model-at.ts';
import { REPLAY_BYTES_PER_SECOND } from '../../../sim/mysql/config.ts';
import { formatNumber, formatUsAsMs } from '../../../text/format.ts';
import { quoteWord } from '../../../text/word.ts';
import type { CaptionText, QuestionMoment } from '../../kit/question.ts';
import { wordAt } from '../word-run.ts';
import { formatLogSize } from './log-sizes.ts';
import { type Results, recordingsAt } from './recordings.ts';
import { logMbOf } from './run.ts';

export const PROMPT: CaptionText = {
  id: 'faster.prompt',
  claim: {},
  headline: 'Both writers crash under load. Which database reopens first?',
  detail: 'Aurora promotes a replica. RDS Multi-AZ starts MySQL’s standby. Their timers are equal.',
  subject: { parts: ['figure:aurora-target', 'figure:mysql-target'], phrase: 'Which database' },
};

export const PENDING_TEXT: CaptionText = {
  id: 'faster.pending',
  claim: { copies: 6 },
  headline: 'Simulating both databases…',
  detail: '',
};

const LOAD_DETAILS = [
  'Every commit is durable, because its redo is on disk. Only the pages lag behind.',
  'MySQL writes changed pages in the background. A checkpoint then records that the log before it is no longer needed. If the log fills up first, writes wait.',
  'The burst stands for a longer load. The simulated database is small, so each of its redo records stands for many real ones, on both sides.',
];

/** With fewer than this share of Aurora's commits, MySQL's full log is the point. */
const SLOWED_SHARE = 0.8;

export function loadText({ run }: QuestionMoment, { aurora, mysql }: Results): CaptionText {
  if (mysql.commits < SLOWED_SHARE * aurora.commits)
    return {
      id: 'faster.log-full',
      step: 'Load',
      claim: { writer: 'W', mysql: { logMb: logMbOf(run), hasFilledLog: true } },
      headline: `MySQL’s ${formatLogSize(logMbOf(run))} log keeps filling up.`,
      detail: `Writes then wait for a checkpoint. None is lost, but only ${mysql.commits} have committed so far, against Aurora’s ${aurora.commits}.`,
      subject: { parts: ['figure:mysql-pile'], phrase: 'keeps filling up' },
      more: LOAD_DETAILS,
    };
  return {
    id: 'faster.load',
    step: 'Load',
    claim: { writer: 'W', commits: { min: aurora.commits }, mysql: { hasCheckpointed: true } },
    headline: 'Under load, the log runs ahead of the pages.',
    detail:
      'A pile is redo that no stored page has yet. Aurora’s nodes apply it continuously. MySQL’s pile shrinks only at a checkpoint.',
    subject: { parts: ['figure:aurora-piles', 'figure:mysql-pile'], phrase: 'A pile' },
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
  headline: 'MySQL’s pile waits: its disks cannot apply redo.',
  detail:
    'Aurora’s nodes can, so their piles stayed small. R1 must restart to become a writer. Its cache, a separate process, survives.',
  subject: { parts: ['figure:mysql-pile', 'figure:aurora-piles'], phrase: 'MySQL’s pile' },
  more: [
    'A replica runs read-only, and Aurora restarts its database process to promote it. Its cache lives outside that process (Aurora User Guide, “Survivable page cache”). MySQL’s standby was not running, so it starts with an empty cache.',
    'A storage node writes a new page once it has more than a few records for it. The rest can wait, because the node applies them whenever the page is read.',
  ],
});

export function replayText(moment: QuestionMoment, { aurora }: Results): CaptionText {
  const recordings = { aurora: recordingsAt(moment).aurora, mysql: null };
  const { node, appliedRecords = 0 } =
    failoverModelAt(recordings, moment.position.timeUs).servedPage ?? {};
  const word = wordAt(moment);
  const isBuilt = node !== undefined && appliedRecords > 0;
  const example = isBuilt ? `, as ${node} just did to read ${quoteWord(word)}` : '';
  return {
    id: 'faster.replay',
    step: 'Recovery',
    claim: {
      writer: 'R1',
      mysql: { isOpen: false },
      ...(isBuilt && { served: { node, records: appliedRecords }, valueRead: word }),
    },
    headline: 'Aurora is open. MySQL is still replaying its log.',
    detail: `R1 only asked where the log ends. Storage builds each page on demand${example}.`,
    subject: { parts: ['figure:mysql-pile'], phrase: 'still replaying' },
    more: [
      `Aurora’s recovery took ${formatUsAsMs(aurora.openUs - aurora.restartedUs)} in this simulation. The SIGMOD 2017 paper reports generally under 10 s, even after a crash at over 100,000 writes per second (§4.3).`,
      `MySQL must apply all redo since its last checkpoint before it accepts a connection. Its speed here, ${formatNumber(REPLAY_BYTES_PER_SECOND / 1e6)} MB/s, is our setting.`,
    ],
  };
}

export function openedText(_: QuestionMoment, { mysql }: Results): CaptionText {
  const replaySeconds = Number(((mysql.openUs - mysql.restartedUs) / 1e6).toFixed(1));
  return {
    id: 'faster.opened',
    step: 'Result',
    claim: { keepsCommits: true, mysql: { isOpen: true, replaySeconds, keepsCommits: true } },
    headline: `MySQL’s replay took ${replaySeconds}\u00a0s. Neither has lost a commit.`,
    detail:
      'Both roll back unfinished transactions after they open. Promoting an ordinary MySQL replica needs no such replay, but can lose commits.',
    subject: { parts: ['figure:chart'], phrase: 'MySQL’s replay' },
    more: [
      'An ordinary replica gets the binlog asynchronously, so it may lack the last commits when the primary fails. The standby’s disks have every commit, because each one waits for them.',
      'Clients must also find the new writer, which these times leave out.',
    ],
  };
}

export const SIZES_TEXT: CaptionText = {
  id: 'faster.sizes',
  step: 'Log size',
  claim: { writer: 'R1', mysql: { tradesCommitsForRecovery: true, tiesWhenIdle: true } },
  headline: 'MySQL’s recovery grows with its log. Aurora’s does not.',
  detail:
    'A small log slows commits but loses none. Busy servers use large logs. An idle MySQL ties.',
  subject: { parts: ['figure:chart'], phrase: 'grows with its log' },
  more: [
    'Each size repeats the same writes and the same crash. Writes wait whenever the log is full, so fewer of them commit before the crash.',
    'An idle MySQL has almost nothing to replay, so it opens as soon as Aurora does.',
  ],
};
