import '../../../scenario/load-all-modules.ts';
import { SIX_COPIES_PRESET } from '../../../scenario/six-copies.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-happening.ts';
import { engineHasRule } from '../../../sim/aurora/settings/engine-version.ts';
import { DEFAULT_VOLUME } from '../../../sim/database/volume.ts';
import { millis, START_POSITION, seconds } from '../../../sim/engine/time.ts';
import {
  currentWriter,
  isDownOrDestroyed,
  isNodeReachable,
} from '../../../status/components/machines.ts';
import { formatCount, formatNumber } from '../../../text/format.ts';
import type { Moment, Opening, Question, QuestionAction, QuestionCaption } from '../question.ts';
import { commits } from '../until.ts';
import { VOLUME_LIMIT, volumePicture } from '../volume-picture.ts';
import { fillAt } from '../write-at.ts';

/** A group of so few pages is filled while one looks. */
const PAGES = 8;
/** The first group has no room for more. */
const FIRST_ROWS = 12;
/** Enough for about ten groups: so many statements, each of so many rows. */
const MANY = { times: 10, rows: 24 } as const;
/** More than the last page has room for. */
const FEW = { times: 1, rows: 4 } as const;
const GROUP_GB = 10;

const volume = {
  databases: DEFAULT_VOLUME.databases.map(({ name, tables }) => ({
    name,
    tables: tables.map(({ create, rows }) => ({ create, rows: rows.slice(0, FIRST_ROWS) })),
  })),
};

/** One group, filled to its last page, and nobody who writes. */
const opening = (): Opening => ({
  run: {
    scenario: {
      ...SIX_COPIES_PRESET,
      config: {
        ...SIX_COPIES_PRESET.config,
        pagesPerGroup: PAGES,
        maxGroups: VOLUME_LIMIT.groups,
        volume,
        workload: { ...SIX_COPIES_PRESET.config.workload, on: false },
      },
    },
    seed: 1,
    interventions: [],
  },
  at: START_POSITION,
  rateUs: 1_800,
});

/** Writes rows until all of them are safe; `rateUs`: so that it takes some seconds. */
function fill(
  { run }: Moment,
  writer: string,
  { times, rows }: { readonly times: number; readonly rows: number },
  rateUs?: number,
): Omit<QuestionAction, 'label'> {
  const first = 5_000 + 300 * run.interventions.length;
  // The writer knows it is safe, and its answer is on the way to the client.
  const untilCommitted = { ...commits(times, millis(200)), lingersUs: 700 };
  const until = rateUs === undefined ? untilCommitted : { ...untilCommitted, rateUs };
  return { acts: [fillAt(writer, first, times, rows)], until };
}

/** A group is founded when all of its machines are there. */
const isFounded = ({ notes }: AuroraEvent): boolean =>
  notes.some(({ type }) => type === 'group-founded');

/** Rows are being written. */
function growingCaption({ view, run }: Moment): QuestionCaption {
  const dead = view.hosts.find(isDownOrDestroyed);
  const growsOnQuorum = engineHasRule(run.scenario.config.engine, 'a write quorum founds a group');
  if (view.control.growing && dead && growsOnQuorum) {
    return {
      headline: `The new protection group waits for ${dead.id}.`,
      why: 'After a short timeout, a write quorum of its segments is enough.',
    };
  }
  if (view.control.growing && dead) {
    return {
      headline: 'The new protection group cannot be created yet.',
      why: `It needs six storage nodes, and ${dead.id} is down. The write waits too.`,
      action: {
        label: `Restart ${dead.id}`,
        acts: [{ op: 'restore', target: dead.id }],
        until: { comes: isFounded, withinUs: seconds(10), rateUs: seconds(1), lingersUs: 1_000 },
      },
    };
  }
  return view.groups.length === 1
    ? {
        headline: 'No page is free, so the write waits for a new protection group.',
        why: 'Aurora creates its six segments, two in each Availability Zone.',
      }
    : {
        headline: 'When one protection group is full, Aurora adds another.',
        why: 'The volume grows automatically, with no downtime.',
      };
}

function caption(moment: Moment): QuestionCaption | null {
  const { view } = moment;
  const writer = currentWriter(view);
  if (!writer || !isNodeReachable(writer) || view.groups.some(({ writesOk }) => !writesOk))
    return null;
  if (view.clients.some(({ waitingSinceUs }) => waitingSinceUs !== null))
    return growingCaption(moment);
  const { length } = view.groups;
  if (length === 1) {
    return {
      headline: `This volume’s only protection group is full: ${GROUP_GB} GB.`,
      why: `In this simulation, ${PAGES} pages stand for ${GROUP_GB} GB. Where do new rows go?`,
      action: { label: 'Insert more rows', ...fill(moment, writer.id, FEW) },
    };
  }
  return {
    headline:
      length === 2
        ? `Aurora adds a protection group for every ${GROUP_GB} GB.`
        : `${formatCount(length, 'protection group')} hold up to ${formatNumber(length * GROUP_GB)} GB.`,
    why: `Each has its own six segments. Existing data does not move. The gray grid shows the ${VOLUME_LIMIT.size} limit: ${formatNumber(VOLUME_LIMIT.groups)} groups.`,
    action: { label: 'Keep inserting', ...fill(moment, writer.id, MANY, 12_000) },
    isAnswered: true,
  };
}

/** How does the volume grow? */
export const growth: Question = {
  opening,
  caption,
  picture: (measure) => volumePicture(measure, ({ view, group }) => view.groups[0] ?? group),
};
