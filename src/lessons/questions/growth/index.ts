import { engineHasRule } from '../../../sim/aurora/settings/engine-version.ts';
import { DEFAULT_VOLUME } from '../../../sim/database/volume.ts';
import { millis, START_POSITION, seconds } from '../../../sim/engine/time.ts';
import { currentWriter, isDownOrDestroyed } from '../../../status/components/nodes.ts';
import { formatCount, formatList, formatNumber } from '../../../text/format.ts';
import { untilNote, untilReplies } from '../../kit/pause-conditions.ts';
import type {
  CaptionText,
  PauseCondition,
  Question,
  QuestionAction,
  QuestionCaption,
  QuestionMoment,
  QuestionOpening,
} from '../../kit/question.ts';
import { sixCopiesRun } from '../../kit/six-copies-run.ts';
import { CURRENT_VOLUME_LIMIT, createVolumeRenderer } from '../../kit/volume-picture.ts';
import { bulkInsertAct, updateRowAction } from '../../kit/write-acts.ts';
import { canWrite, isQueryPending } from '../../kit/write-readiness.ts';
import { chooseGrowthPicture } from './picture.ts';
import { followUp, prediction } from './prediction.ts';
import { committedUpdate, isUpdateNext, pastStatements } from './update.ts';

/** Protection groups are tiny here so that the user can watch one fill up. */
const PAGES_PER_GROUP = 8;
/** The number of rows that fills the first protection group. */
const INITIAL_ROWS = 12;
/**
 * The size of an insert that fills about ten protection groups. `rows` is the number of rows per
 * statement.
 */
const LARGE_INSERT = { statements: 10, rows: 24 } as const;
/** The size of an insert that is just large enough to overflow the last page. */
const SMALL_INSERT = { statements: 1, rows: 4 } as const;
const GROUP_GB = 10;

const initialVolume = {
  databases: DEFAULT_VOLUME.databases.map(({ name, tables }) => ({
    name,
    tables: tables.map(({ create, rows }) => ({ create, rows: rows.slice(0, INITIAL_ROWS) })),
  })),
};

/** Opens an idle cluster with a single, completely full protection group. */
const opening = (): QuestionOpening => ({
  run: sixCopiesRun(
    {
      pagesPerGroup: PAGES_PER_GROUP,
      maxGroups: CURRENT_VOLUME_LIMIT.groups,
      volume: initialVolume,
      workload: { on: false },
    },
    1,
  ),
  at: START_POSITION,
  rateUs: 1_800,
});

const untilDone = (statements: number): PauseCondition => untilReplies(statements, millis(200));

/**
 * Returns an action that inserts rows and plays until all of them commit. `rateUs` overrides the
 * playback rate, so that a large insert takes only a few seconds to watch.
 */
function insertRowsAction(
  { run }: QuestionMoment,
  writer: string,
  { statements, rows }: { readonly statements: number; readonly rows: number },
  rateUs?: number,
): Omit<QuestionAction, 'label'> {
  const firstId = 5_000 + 300 * run.interventions.length;
  const untilCommitted = untilDone(statements);
  const until = rateUs === undefined ? untilCommitted : { ...untilCommitted, rateUs };
  return { acts: [bulkInsertAct(writer, firstId, statements, rows)], until };
}

/** Returns the caption shown while a write is in progress. */
function growingCaption(moment: QuestionMoment): QuestionCaption {
  const { view, run } = moment;
  if (pastStatements(moment).at(-1)?.kind === 'update')
    return {
      id: 'growth.updating',
      headline: 'The writer updates an old row.',
      detail: 'The commit waits for a write quorum.',
      subject: { parts: ['figure:group:0'], label: 'the old row’s group', phrase: 'an old row' },
      claim: { isClientWaiting: true },
    };
  const downHost = view.hosts.find(isDownOrDestroyed);
  const growsOnQuorum = engineHasRule(
    run.scenario.config.engine,
    'a write quorum can create a group',
  );
  if (view.control.growing && downHost && growsOnQuorum) {
    return {
      id: 'growth.waits-for-node',
      headline: `The new protection group waits for ${downHost.id}.`,
      detail: 'After a short timeout, a write quorum of its segments is enough.',
      subject: {
        parts: ['figure:next'],
        label: 'next group: not ready',
        phrase: 'waits',
      },
      claim: { isGrowing: true, down: [downHost.id] },
    };
  }
  if (view.control.growing && downHost) {
    return {
      id: 'growth.blocked',
      headline: 'The new protection group cannot be created yet.',
      detail: `It needs six storage nodes, and ${downHost.id} is down. The write waits too.`,
      subject: {
        parts: ['figure:next'],
        label: `new group needs ${downHost.id}`,
        phrase: 'cannot be created',
      },
      claim: { isGrowing: true, down: [downHost.id] },
      action: {
        label: `Restart ${downHost.id}`,
        acts: [{ op: 'restore', target: downHost.id }],
        until: { ...untilNote('group-founded', seconds(10)), rateUs: seconds(1), lingerUs: 1_000 },
      },
    };
  }
  return view.groups.length === 1
    ? {
        id: 'growth.no-free-page',
        headline: 'No page is free, so the write waits for a new protection group.',
        detail: 'Aurora creates its six segments, two in each Availability Zone.',
        subject: {
          parts: ['figure:next'],
          label: 'next group: not ready',
          phrase: 'the write waits',
        },
        claim: { groups: 1, isClientWaiting: true },
      }
    : {
        id: 'growth.adding',
        headline: 'When one protection group is full, Aurora adds another.',
        detail: 'The volume grows automatically, with no downtime.',
        subject: {
          parts: ['figure:next'],
          label: 'the next group goes here',
          phrase: 'adds another',
        },
        claim: { groups: { min: 2 } },
      };
}

const sizeText = (groupCount: number): CaptionText => ({
  id: 'growth.size',
  headline:
    groupCount === 2
      ? `Aurora adds a protection group for every ${GROUP_GB} GB.`
      : `${formatCount(groupCount, 'protection group')} hold up to ${formatNumber(groupCount * GROUP_GB)} GB.`,
  detail: `Each has its own six segments. Existing data does not move, and there is no downtime. The limit is ${CURRENT_VOLUME_LIMIT.size}: ${formatNumber(CURRENT_VOLUME_LIMIT.groups)} groups.`,
  more: [
    'Each new group raises the geometry epoch, the version number of the volume’s layout (SIGMOD 2018, §4.1). An instance that sends a request with an older one must fetch the new layout.',
  ],
  subject: {
    parts: [`figure:group:${groupCount - 1}`],
    label: `newest group: ${GROUP_GB} GB more`,
    phrase: 'its own six',
  },
  claim: {
    groups: groupCount,
    volumeGb: groupCount * GROUP_GB,
    volumeLimit: {
      tib: Number.parseInt(CURRENT_VOLUME_LIMIT.size, 10),
      groups: CURRENT_VOLUME_LIMIT.groups,
    },
    showsGroups: groupCount,
  },
});

const updateText = (groups: readonly number[]): CaptionText => ({
  id: 'growth.updated',
  headline: `The update’s redo goes to ${formatList(groups.map((id) => `PG\u00a0${id}`))}, where its page is.`,
  detail: 'A page stays in its protection group. The volume grows only to hold new pages.',
  subject: {
    parts: groups.map((id) => `figure:group:${id}` as const),
    label: 'the old row’s group',
    phrase: 'where its page is',
  },
  claim: { writtenGroup: groups[0], writtenGroups: groups.length },
});

function volumeCaption(moment: QuestionMoment): QuestionCaption | null {
  const { view } = moment;
  const writer = currentWriter(view);
  if (!writer || !canWrite(view)) return null;
  if (isQueryPending(view))
    return { action: { label: 'Next step', until: untilDone(1) }, ...growingCaption(moment) };
  const { length } = view.groups;
  if (length === 1) {
    return {
      id: 'growth.full',
      headline: `This volume’s only protection group is full: ${GROUP_GB} GB.`,
      detail: `In this simulation, ${PAGES_PER_GROUP} pages stand for ${GROUP_GB} GB. Where do new rows go?`,
      subject: { parts: ['figure:group:0'], label: 'full: no free page', phrase: 'is full' },
      claim: { groups: 1, volumeGb: GROUP_GB, pagesPerGroup: PAGES_PER_GROUP },
      action: {
        label: 'Insert more rows',
        ...insertRowsAction(moment, writer.id, SMALL_INSERT),
        until: untilNote('growth-placed', millis(20)),
      },
    };
  }
  if (isUpdateNext(moment)) {
    const { acts } = updateRowAction(writer.id, moment.run);
    const action = { label: 'Update an old row', acts, until: untilDone(1) };
    return { ...sizeText(length), action };
  }
  const update = committedUpdate(moment);
  return {
    ...(update ? updateText(update.groups) : sizeText(length)),
    action: {
      label: 'Keep inserting',
      ...insertRowsAction(moment, writer.id, LARGE_INSERT, 12_000),
    },
    isAnswered: true,
  };
}

function caption(moment: QuestionMoment): QuestionCaption | null {
  const text = volumeCaption(moment);
  const hasUpdated = pastStatements(moment).some(({ kind }) => kind === 'update');
  return text && { ...text, step: hasUpdated ? 'Update' : 'Insert' };
}

/**
 * The question "How does the volume grow?" The user inserts rows into a full volume and watches
 * Aurora add protection groups (SIGMOD'17 §2.2).
 */
export const question: Question = {
  steps: ['Predict', 'Insert', 'Update'],
  prediction,
  followUp,
  opening,
  caption,
  createRenderer: (measure) => createVolumeRenderer(measure, chooseGrowthPicture),
};
