import { SIX_COPIES_PRESET } from '../../../scenario/six-copies.ts';
import type { Act, Intervention } from '../../../sim/aurora/intervention.ts';
import { endOfInstant, millis, seconds } from '../../../sim/engine/time.ts';
import { FAILOVER_DELAY_TEXT, isFailoverPending } from '../../../status/cluster/heir.ts';
import {
  currentWriter,
  findRecoveringInstance,
  isDownOrDestroyed,
} from '../../../status/components/machines.ts';
import { capitalize, spellCount, spellNumber } from '../../../text/format.ts';
import { nodeDisplayName } from '../describe-machines.ts';
import type {
  Moment,
  Opening,
  Question,
  QuestionAction,
  QuestionCaption,
  Until,
} from '../question.ts';
import { CLAIMED, isOpened, writePasses } from '../until.ts';
import { insertAt } from '../write-at.ts';
import { holdersOf, isTorn, neededIn, reachedBy } from './holders.ts';
import { threePicture } from './picture.ts';

const RATE_US = 500;
/** Two halves that hear nothing of each other: the writer with three copies, and a replica with the other three. */
const HALVES = [
  ['W', 'A1', 'A2', 'B1'],
  ['R1', 'B2', 'C1', 'C2'],
] as const;
const TORN_US = millis(1);
const WRITTEN_US = millis(2);
const RECONNECT_AT_US = millis(4);

const { config } = SIX_COPIES_PRESET;

const tear = (on: boolean): readonly Act[] => {
  const [from, to] = HALVES;
  return [
    { op: 'partition', from, to, on },
    { op: 'partition', from: to, to: from, on },
  ];
};

const at = (timeUs: number, acts: readonly Act[]): readonly Intervention[] =>
  acts.map((act) => ({ at: endOfInstant(timeUs), act }));

/** One row is written while the network is torn: three answers are enough, or four are needed and it is whole again later. */
const written = (needed: 3 | 4): Opening => ({
  run: {
    scenario: {
      ...SIX_COPIES_PRESET,
      config: {
        ...config,
        mutations: needed === 3 ? ['three-writes'] : [],
        workload: { ...config.workload, on: false },
      },
    },
    seed: 114,
    interventions: [
      ...at(TORN_US, tear(true)),
      ...at(WRITTEN_US, [insertAt('W', 7, ['tea'])]),
      ...(needed === 3 ? [] : at(RECONNECT_AT_US, tear(false))),
    ],
  },
  at: endOfInstant(WRITTEN_US),
  rateUs: RATE_US,
  until: writePasses('answered', null, seconds(1)),
});

const killWriter: Omit<QuestionAction, 'until'> = {
  label: 'Kill the writer',
  acts: [{ op: 'crash', target: 'W' }],
};
const opened: Until = {
  comes: isOpened,
  withinUs: millis(120),
  rateUs: millis(60),
};
/** Some seconds pass before a replica asks the copies; what they answer is to be seen. */
const takenOver: Until = {
  ...CLAIMED,
  next: {
    comes: ({ notes }) =>
      notes.some((note) => note.type === 'recovery-answered' && note.hasReadQuorum),
    withinUs: millis(3),
    rateUs: millis(1.2),
    next: opened,
  },
};

/** Joins both halves, and shows what comes of it. */
const reconnectAction = (until: Until): QuestionAction => ({
  label: 'Reconnect the network',
  acts: [{ op: 'partition', from: HALVES.flat(), to: HALVES.flat(), on: false }],
  until,
});

/** Its client heard that the row is safe, and nobody has taken over yet. */
function committed(moment: Moment): QuestionCaption {
  const action = { ...killWriter, until: takenOver };
  const needed = neededIn(moment.group);
  if (isTorn(moment)) {
    return {
      headline: `With a write quorum of ${spellNumber(needed)}, this row is committed.`,
      why: `The network is partitioned, so the row is on only ${spellCount(holdersOf(moment).length, 'storage node')}. What if the writer crashes now?`,
      action,
    };
  }
  return {
    headline: `This commit had to wait for ${spellCount(needed, 'ack')}.`,
    why: 'The row was committed only after the partition ended. What if the writer crashes now?',
    action,
  };
}

/** Somebody needs more answers than there can be, or has to wait for them. */
function reaching(name: string, id: string, moment: Moment, until: Until): QuestionCaption {
  const { run, view, group } = moment;
  const reached = reachedBy(id, moment).length;
  const needed = neededIn(group);
  const willReconnect = run.interventions.some(
    ({ act, at: { timeUs } }) => timeUs > view.timeUs && act.op === 'partition',
  );
  const isStuck = reached < needed && isTorn(moment) && !willReconnect;
  return {
    headline: `${name} can reach ${spellCount(reached, 'storage node')}.`,
    why:
      reached < needed
        ? `It needs a write quorum of ${spellNumber(needed)}, so it waits. Nothing commits until then.`
        : `In this run, the write quorum is ${spellNumber(needed)}.`,
    action: isStuck
      ? reconnectAction({ ...until, withinUs: seconds(2), rateUs: seconds(0.5) })
      : { label: 'Continue', until },
  };
}

/** Another has opened the volume. */
function handedOver(newWriter: string, { lost, write, group }: Moment): QuestionCaption {
  if (lost !== null) {
    return {
      headline: 'A committed row was lost.',
      why: `Two sets of three nodes need not overlap: ${newWriter} reached only nodes without the row. With a write quorum of four, every read quorum includes the write.`,
      action: { label: 'Try a quorum of four', opens: written(4) },
      isAnswered: true,
    };
  }
  if (write?.stages.length !== 5) {
    return {
      headline: 'No commit was lost.',
      why: 'The client was never told that the row had committed.',
      isAnswered: true,
    };
  }
  return {
    headline: 'The committed row survived.',
    why:
      neededIn(group) > 3
        ? `Any write quorum (4 of 6) overlaps any read quorum (3 of 6), so ${newWriter} always finds the row.`
        : `${newWriter} happened to reach a node that had it. A write quorum of three does not guarantee that.`,
    isAnswered: true,
  };
}

function caption(moment: Moment): QuestionCaption | null {
  const { view, write } = moment;
  const opens = findRecoveringInstance(view);
  if (opens) return reaching(capitalize(nodeDisplayName(opens.id)), opens.id, moment, opened);
  const writer = currentWriter(view);
  if (!writer) return null;
  if (isDownOrDestroyed(writer)) {
    if (!isFailoverPending(view)) return null;
    return {
      headline: 'The writer is down. Will the row survive?',
      why: FAILOVER_DELAY_TEXT,
      action: { label: 'Continue', until: takenOver },
    };
  }
  if (writer.id !== 'W') return handedOver(writer.id, moment);
  if (write?.stages.length === 5) return committed(moment);
  return reaching('The writer', 'W', moment, writePasses('answered', write, seconds(1)));
}

/** Why not a write quorum of three? */
export const three: Question = {
  opening: (run) => written(run?.scenario.config.mutations.length === 0 ? 4 : 3),
  caption,
  picture: threePicture,
};
