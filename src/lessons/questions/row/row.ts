/**
 * Question 9: where a row is stored. The user inserts a word and sees the page, protection group,
 * and six storage nodes that hold it.
 *
 * `word-keys.ts` maps words to primary keys in alphabetical order, and `row-location.ts` finds the
 * row in the B+tree. `picture.ts` labels the result. This file defines the runs and the captions.
 */

import type { Run } from '../../../scenario/run.ts';
import { SIX_COPIES_PRESET } from '../../../scenario/six-copies.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { DEFAULT_VOLUME } from '../../../sim/database/volume.ts';
import { millis, START_POSITION } from '../../../sim/engine/time.ts';
import {
  currentWriter,
  isDownOrDestroyed,
  isNodeReachable,
} from '../../../status/components/nodes.ts';
import { spellCount } from '../../../text/format.ts';
import { createQuestionRenderer } from '../cluster-renderer.ts';
import { untilCommits, untilNote } from '../pause-conditions.ts';
import type {
  Question,
  QuestionAction,
  QuestionCaption,
  QuestionInput,
  QuestionMoment,
  QuestionOpening,
} from '../question.ts';
import { consoleInsertOrdersAct } from '../write-acts.ts';
import { chooseRowPicture } from './picture.ts';
import { prediction } from './prediction.ts';
import { type InsertedRowLocation, locateLastInsertedRow } from './row-location.ts';
import { INITIAL_ROW_WORDS, primaryKeyForWord } from './word-keys.ts';

const GROUP_COUNT = 7;
const PAGES_PER_GROUP = 8;

const volume = {
  databases: DEFAULT_VOLUME.databases.map(({ name, tables }) => ({
    name,
    tables: tables.map(({ create }) => ({
      create,
      rows: INITIAL_ROW_WORDS.map((word) => [primaryKeyForWord(word, 0), word]),
    })),
  })),
};

/** With this many storage nodes in each zone, a node holds segments of only some of the groups. */
const MANY_HOSTS_PER_ZONE = 4;
/** The user inserts this many rows before the question moves on to the larger cluster. */
const ROWS_ON_SIX_NODES = 2;

/** Opens an idle cluster whose table spans several small protection groups. */
const openingWith = (hostsPerZone: number): QuestionOpening => {
  const { config } = SIX_COPIES_PRESET;
  return {
    run: {
      scenario: {
        ...SIX_COPIES_PRESET,
        config: {
          ...config,
          hostsPerZone,
          groups: GROUP_COUNT,
          pagesPerGroup: PAGES_PER_GROUP,
          cachePages: 2 * GROUP_COUNT * PAGES_PER_GROUP,
          volume,
          workload: { ...config.workload, on: false },
        },
      },
      seed: 1,
      interventions: [],
    },
    at: START_POSITION,
    rateUs: 500,
  };
};

const opening = (run?: Run): QuestionOpening =>
  openingWith(
    run?.scenario.config.hostsPerZone === MANY_HOSTS_PER_ZONE
      ? MANY_HOSTS_PER_ZONE
      : SIX_COPIES_PRESET.config.hostsPerZone,
  );

/** Sample words for the text field, chosen so that each is stored in a different place. */
const EXAMPLE_WORDS = ['tea', 'moon', 'bicycle', 'giraffe', 'yogurt'] as const;

const UNTIL_COMMIT_QUEUED = untilNote('commit-queued', millis(20));

/** Returns the text field and the action that insert the user's text, unmodified, as a new row. */
function insertControls(
  { run }: QuestionMoment,
  writer: string,
  actionWith: (insert: Act) => QuestionAction,
): Pick<QuestionCaption, 'action' | 'inputs'> {
  const nth = run.interventions.length + 1;
  const actionFor = (input: string): QuestionAction =>
    actionWith(consoleInsertOrdersAct(writer, primaryKeyForWord(input, nth), [input]));
  const example = EXAMPLE_WORDS[(nth - 1) % EXAMPLE_WORDS.length] ?? '';
  const field: QuestionInput = { kind: 'text', label: 'Word to insert', example, actionFor };
  return { action: actionFor(example), inputs: [field] };
}

const insertHere =
  (label: string) =>
  (insert: Act): QuestionAction => ({ label, acts: [insert], until: UNTIL_COMMIT_QUEUED });

/** Opens the larger cluster just after it has been sent the INSERT. */
function insertOnManyNodes(act: Act): QuestionAction {
  const { run, rateUs } = openingWith(MANY_HOSTS_PER_ZONE);
  const interventions = [{ at: START_POSITION, act }];
  return {
    label: `Insert on ${3 * MANY_HOSTS_PER_ZONE} nodes`,
    opensRun: { run: { ...run, interventions }, at: { timeUs: 1, n: 0 }, rateUs },
    until: UNTIL_COMMIT_QUEUED,
  };
}

/** Offers another row, and then a cluster in which not every node belongs to every group. */
function nextInsertControls(moment: QuestionMoment, writer: string) {
  const { view, group, run } = moment;
  const rowCount = run.interventions.filter(({ act }) => act.op === 'sql').length;
  return rowCount >= ROWS_ON_SIX_NODES && view.hosts.length <= group.copies
    ? insertControls(moment, 'W', insertOnManyNodes)
    : insertControls(moment, writer, insertHere('Insert another row'));
}

/** Returns the caption that gives the row's location once the row is durable. */
function rowLocationCaption(
  { leaf, group, holders }: InsertedRowLocation,
  { view }: QuestionMoment,
): QuestionCaption {
  const nodes = spellCount(holders.length, 'storage node');
  const members = view.hosts.filter(({ id }) => group.segments.some(({ host }) => host === id));
  const downHost = members.find((host) => isDownOrDestroyed(host));
  const others = members.length < view.hosts.length ? ' The other nodes do not.' : '';
  // A non-breaking space keeps "page" and its number on one line.
  const [pageText, groupText] = [`page\u00a0${leaf.no}`, `protection group ${group.id}`];
  const headline = `On ${pageText}, in ${groupText}, on ${nodes}.`;
  const detail = downHost
    ? `${downHost.id} is down. Once it restarts, it will catch up by gossip.`
    : `PG ${group.id} holds pages ${group.firstPage} to ${group.lastPage}. Only its six segments receive the row’s redo record.${others}`;
  return { headline, detail, isAnswered: true };
}

function caption(moment: QuestionMoment): QuestionCaption | null {
  const { view } = moment;
  const writer = currentWriter(view);
  if (!writer || !isNodeReachable(writer) || view.groups.some(({ writesOk }) => !writesOk))
    return null;
  const row = locateLastInsertedRow(moment);
  const isQueryPending = view.clients.some(({ waitingSinceUs }) => waitingSinceUs !== null);
  if (row && row.group.pgcl >= row.leaf.lsn && !isQueryPending)
    return {
      ...rowLocationCaption(row, moment),
      ...nextInsertControls(moment, writer.id),
    };
  const action = { label: 'Next step', until: { ...untilCommits(1, millis(20)), lingerUs: 600 } };
  if (row && isQueryPending) {
    return {
      headline: `The row goes on page ${row.leaf.no}, in key order.`,
      detail: `A B+tree keeps the rows in that order. The page is in protection group ${row.group.id}, so the redo record goes to that group’s segments.`,
      action,
    };
  }
  if (isQueryPending)
    return {
      headline: 'The writer looks up the page for the new row.',
      detail: 'A B+tree keeps the rows in key order.',
      action,
    };
  return {
    headline: 'Type a word to insert it as a row.',
    detail: `This volume has ${spellCount(view.groups.length, 'protection group')} (PGs). Which one will hold your row?`,
    ...insertControls(moment, writer.id, insertHere('Insert the row')),
  };
}

export const rowLocationQuestion: Question = {
  prediction,
  opening,
  caption,
  createRenderer: (measure) => createQuestionRenderer(measure, chooseRowPicture),
};
