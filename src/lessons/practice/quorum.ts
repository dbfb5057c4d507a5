/** Asks what still works with some nodes down. The run tries a read, a write and a recovery in turn. */
import { deriveClusterModel } from '../../analysis/cluster/cluster-model.ts';
import type { ClusterOptions } from '../../analysis/cluster/options.ts';
import { NODES } from '../../analysis/edited-log/edited-log.ts';
import { millis } from '../../sim/engine/time.ts';
import { formatList, spellCount } from '../../text/format.ts';
import { formatAnswer, includesChoice, type Problem, type SolutionStep } from './problem.ts';
import { type Recording, recordRun } from './recording.ts';
import {
  crash,
  FAILOVER,
  type Period,
  readRowOnReplica,
  Script,
  SETTLE_US,
  updateRow,
} from './script.ts';

const CACHED_ROW = 1_000;
const UNCACHED_ROW = 2_190;

const RULE =
  'A commit needs a write quorum: any 4 of the 6 segments. A normal read needs one up-to-date segment, and a segment that is behind refuses. After a crash, the end of the log is unknown, so finding every commit takes a read quorum, any 3 of 6. Reopening for writes then takes four.';

const NEEDS =
  'A write takes four nodes. Finding every commit takes three, and reopening for writes takes four. A read takes one node that is up to date.';

/** One operation that the run attempts. */
interface Trial extends SolutionStep {
  readonly choice: string;
  readonly works: boolean;
  /** The headline for a reader who predicted the opposite. */
  readonly mistake: string;
  readonly picture: ClusterOptions;
}

interface RecoveryTrial extends Trial {
  /** True if recovery finds every commit, but cannot reopen for writes. */
  readonly isClosed: boolean;
}

/** Ends playback soon after the last response, so that it does not dwell on idle time. */
const untilSettled = (period: Period, responses: readonly { readonly timeUs: number }[]) => ({
  ...period,
  idleFromUs: Math.min(period.toUs, (responses.at(-1)?.timeUs ?? period.toUs) + millis(1)),
});

function readTrial({ notes, returnedRows }: Recording, period: Period): Trial {
  const works = returnedRows.length > 0;
  const responses = notes('page-answered').slice(0, 1);
  return {
    ...untilSettled(period, responses),
    choice: 'Read',
    works,
    picture: { follows: 'read', hide: ['client', 'durable line', 'services'] },
    headline: works ? 'The read returns its row.' : 'The read waits.',
    detail: `R1 has not cached the page, so it asks one storage node at a time. ${works ? 'One reply is enough, because a node that is behind refuses the read.' : 'None replies.'}`,
    mistake: works
      ? 'A normal read needs one up-to-date node, not a quorum.'
      : 'An uncached page has to come from a storage node.',
  };
}

function writeTrial({ notes }: Recording, period: Period, upCount: number): Trial {
  const works = notes('commit-returned').length > 0;
  const commitLsn = notes('commit-queued')[0]?.lsn ?? Infinity;
  const responses = notes('acked').filter(
    ({ scl, timeUs }) => scl >= commitLsn && timeUs <= period.toUs,
  );
  const ackCount = new Set(responses.map(({ segment }) => segment)).size;
  const tooFew =
    upCount === 3
      ? 'Three nodes are a read quorum, not a write quorum.'
      : 'A commit needs four acks, however few nodes are up.';
  return {
    ...untilSettled(period, responses),
    choice: 'Write',
    works,
    picture: { follows: 'write', hide: ['client', 'services'] },
    headline: works ? 'The write commits.' : 'The write waits.',
    detail: `The writer receives ${spellCount(ackCount, 'ack')}, and the write quorum is four.`,
    mistake: works ? 'A write needs any four nodes, not all six or every AZ.' : tooFew,
  };
}

function recoveryTrial({ notes }: Recording, period: Period): RecoveryTrial {
  const works = notes('recovery-points').length > 0;
  const responses = notes('recovery-answered');
  const isClosed = works && notes('volume-opened').length === 0;
  return {
    ...untilSettled(period, responses),
    choice: 'Recover',
    works,
    isClosed,
    picture: { follows: 'recovery', hide: ['client', 'services'] },
    headline: `The writer crashes, and recovery ${works ? 'finds every commit' : 'waits'}.`,
    detail: `R1 receives ${spellCount(responses.length, 'reply', 'replies')}, and the read quorum is three.${isClosed ? ' Reopening for writes takes four.' : ''}`,
    mistake: works
      ? 'Finding every commit takes only a read quorum.'
      : 'Unlike a normal read, recovery needs a read quorum.',
  };
}

/** The count would show whether the nodes make a write quorum, so it waits for the answer. */
const atRest = (isAnswered: boolean): ClusterOptions => ({
  countsNodes: true,
  hide: [
    'client',
    'durable line',
    'messages',
    'services',
    'values',
    ...(isAnswered ? [] : (['count'] as const)),
  ],
});

export function createQuorumProblem(seed: number): Problem {
  const script = new Script(seed);
  const down = script.shuffle(NODES).slice(0, script.pick([1, 2, 2, 2, 3, 3, 3, 3, 4, 4, 5, 6]));
  const posed = script.add(down.map(crash), millis(1));
  const reading = script.add([readRowOnReplica(UNCACHED_ROW)], 2 * SETTLE_US);
  const writing = script.add([updateRow(CACHED_ROW, 'tea')], SETTLE_US);
  const recovering = script.add(FAILOVER, millis(120));
  const run = script.toRun();
  const recording = recordRun(run, posed.toUs, recovering.toUs);
  const { view } = recording.posed;
  const upCount = view.hosts.filter(({ state }) => state === 'up').length;
  const read = readTrial(recording, reading);
  const write = writeTrial(recording, writing, upCount);
  const recovery = recoveryTrial(recording, recovering);
  const trials = [write, read, recovery];
  const working = trials.filter(({ works }) => works).map(({ choice }) => choice);
  const abilities = formatList(
    working.map((choice) => (choice === recovery.choice ? 'find every commit' : choice)),
  );
  const outcome = `it can ${abilities.toLowerCase() || 'do none of them'}`;
  const detail = `With ${spellCount(upCount, 'node')} up, ${outcome}. ${NEEDS}`;
  // If the volume cannot reopen for writes, a reader may reasonably say that recovery does not
  // work, so the answer without it is also accepted.
  const otherAnswers = recovery.isClosed
    ? [formatAnswer(working.filter((choice) => choice !== recovery.choice))]
    : [];
  return {
    run,
    posed: recording.posed,
    prompt: {
      headline: 'What can the cluster still do?',
      detail:
        'Select all that work: commit a write, read an uncached page, or recover (find every commit after a writer crash, without reopening for writes). No segment is behind.',
    },
    facts: view.hosts.map(({ id, state }) => `Storage node ${id} is ${state}.`),
    rule: RULE,
    choices: trials.map(({ choice }) => choice),
    isMultiple: true,
    solution: formatAnswer(working),
    otherAnswers,
    steps: [read, write, recovery],
    judge: (answer) => {
      if (otherAnswers.includes(answer))
        return { headline: 'Right if recovery must also reopen for writes.', detail };
      const wrong = trials.find(({ choice, works }) => includesChoice(answer, choice) !== works);
      return { headline: wrong?.mistake ?? `Right: ${outcome}.`, detail };
    },
    modelOf: ({ source, step, answer }) =>
      deriveClusterModel(
        source,
        trials.find((each) => each === step)?.picture ?? atRest(answer !== null),
      ),
  };
}
