import { PUBLISHED_REPLICA_LAG_TEXT } from '../../../scenario/published.ts';
import { SIX_COPIES_PRESET } from '../../../scenario/six-copies.ts';
import type { Intervention } from '../../../sim/aurora/intervention.ts';
import { millis } from '../../../sim/engine/time.ts';
import {
  currentWriter,
  isDownOrDestroyed,
  isNodeReachable,
  isNodeRestarting,
  isUp,
} from '../../../status/components/machines.ts';
import type {
  Moment,
  Opening,
  Question,
  QuestionAction,
  QuestionCaption,
  Until,
} from '../question.ts';
import { readerPicture } from './picture.ts';
import { behindUs, type Change, medianUs, msText, type Pursuit, pursuitOf } from './pursuit.ts';

const RATE_US = 500;
/** A reader that falls behind takes longer to be seen. */
const FAST_US = 2_000;
/** Further behind than a reader that nothing is wrong with. */
const FAR_US = 3_000;
const NEAR_US = 1_000;

/** Two changes in a millisecond, and half as many reads, from pages that not all fit in a cache. */
const opening = (): Opening => ({
  run: {
    scenario: {
      ...SIX_COPIES_PRESET,
      config: {
        ...SIX_COPIES_PRESET.config,
        connections: 12,
        cachePages: 16,
        workload: {
          ...SIX_COPIES_PRESET.config.workload,
          perSecond: 3_000,
          readPermille: 300,
          skewPermille: 0,
        },
      },
    },
    seed: 114,
    interventions: [],
  },
  at: { timeUs: 5_000, n: 0 },
  rateUs: RATE_US,
  until: { comes: () => false, withinUs: 1_800 },
});

/** The reader shows a change that is so late, or so little late. */
const shows = (id: string, isLate: (lagUs: number) => boolean, times: number): Until => {
  let left = times;
  return {
    comes: ({ notes }) => {
      const steps = notes.filter(
        (note) => note.type === 'read-view' && note.replica === id && isLate(note.lagUs),
      );
      left -= steps.length;
      return left <= 0;
    },
    withinUs: millis(9),
    rateUs: FAST_US,
  };
};

const slowDown = (id: string): QuestionAction => ({
  label: `Slow down ${id}`,
  acts: [{ op: 'slow', target: id, on: true }],
  until: shows(id, (lagUs) => lagUs > FAR_US, 2),
});

const caughtUp = (id: string): Until => shows(id, (lagUs) => lagUs < NEAR_US, 4);

const speedUp = (id: string): QuestionAction => ({
  label: 'Restore speed',
  acts: [{ op: 'slow', target: id, on: false }],
  until: caughtUp(id),
});

/** When somebody last changed how fast a machine is. */
const speedOf = ({ run, view }: Moment, id: string): Intervention | undefined =>
  run.interventions.findLast(
    ({ at, act }) =>
      at.timeUs <= view.timeUs && (act.op === 'slow' || act.op === 'restore') && act.target === id,
  );

/** What takes no longer than so many times as before takes as long. */
const STILL = 1.3;

/** Half of all writes wait so long, or less. */
const waitOf = (changes: readonly Change[]): number =>
  medianUs(changes.map(({ waitedUs }) => waitedUs));
const half = (changes: readonly Change[]): string => msText(waitOf(changes));

/** It is ten times slower than usual: so is whoever asks it, and nobody else. */
function slow({ reader, changes }: Pursuit, sinceUs: number): QuestionCaption {
  const before = changes.filter(({ atUs }) => atUs <= sinceUs);
  const since = changes.filter(({ atUs }) => atUs > sinceUs);
  const stale = `Only queries sent to ${reader.id} see stale rows, until it catches up.`;
  const isLatencyUnchanged = since.length > 0 && waitOf(since) < STILL * waitOf(before);
  return {
    headline: 'Replica lag grows, and the writer does not wait.',
    why: isLatencyUnchanged ? `Commits still take ${half(since)}. ${stale}` : stale,
    action: speedUp(reader.id),
    isAnswered: true,
  };
}

function follows(moment: Moment, pursuit: Pursuit): QuestionCaption {
  const { id } = pursuit.reader;
  const speed = speedOf(moment, id);
  if (!speed) {
    return {
      headline: `Read replica ${id} shares the writer’s storage.`,
      why: 'It applies the writer’s stream of redo records to its own cache. What if it slows down?',
      action: slowDown(id),
    };
  }
  if (speed.act.op === 'slow' && speed.act.on) return slow(pursuit, speed.at.timeUs);
  const lateUs = behindUs(pursuit, moment.view.timeUs);
  if (lateUs > FAR_US) {
    return {
      headline: `${id} is catching up.`,
      why: 'The redo records sent while it was slow have yet to arrive.',
      action: { label: 'Let it catch up', until: caughtUp(id) },
      isAnswered: true,
    };
  }
  return {
    headline: `${id} has caught up: replica lag is ${msText(lateUs)}.`,
    why: `AWS measured ${PUBLISHED_REPLICA_LAG_TEXT} on real clusters under load (SIGMOD 2017, Table 4).`,
    isAnswered: true,
  };
}

function caption(moment: Moment): QuestionCaption | null {
  const { view, group } = moment;
  const writer = currentWriter(view);
  const pursuit = pursuitOf(moment);
  if (!pursuit || writer?.id !== 'W' || !isNodeReachable(writer) || !group.writesOk) return null;
  if (view.hosts.some((host) => isDownOrDestroyed(host) || isNodeRestarting(host))) return null;
  const { reader } = pursuit;
  if (isNodeReachable(reader)) return follows(moment, pursuit);
  if (isUp(reader)) return null;
  if (isDownOrDestroyed(reader)) {
    return {
      headline: `${reader.id} is down. Writes continue.`,
      why: 'A read replica holds only a cache, so no data is lost.',
      action: {
        label: `Restart ${reader.id}`,
        acts: [{ op: 'restore', target: reader.id }],
        until: { ...shows(reader.id, () => true, 3), withinUs: millis(300), rateUs: millis(40) },
      },
      isAnswered: true,
    };
  }
  return {
    headline: `${reader.id} is restarting.`,
    why: 'No data has to be copied, because it shares the writer’s storage.',
    action: {
      label: 'Continue',
      until: { ...shows(reader.id, () => true, 3), withinUs: millis(300), rateUs: millis(40) },
    },
    isAnswered: true,
  };
}

/** How far behind are read replicas? */
export const reader: Question = { opening, caption, picture: readerPicture };
