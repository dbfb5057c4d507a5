/**
 * Question 9: where a row is stored. The user inserts a word and sees the page, protection group,
 * and six storage nodes that hold it.
 *
 * `word-keys.ts` maps words to primary keys in alphabetical order, and `row-location.ts` finds the
 * row in the B+tree. `layout.ts` and `picture.ts` draw the result. This file defines the run and
 * the captions.
 */

import { SIX_COPIES_PRESET } from '../../../scenario/six-copies.ts';
import { DEFAULT_VOLUME } from '../../../sim/database/volume.ts';
import { millis, START_POSITION } from '../../../sim/engine/time.ts';
import {
  currentWriter,
  isDownOrDestroyed,
  isNodeReachable,
} from '../../../status/components/nodes.ts';
import { spellCount } from '../../../text/format.ts';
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
import { createRowLocationRenderer } from './picture.ts';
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

/** Opens an idle cluster whose table spans several small protection groups. */
const opening = (): QuestionOpening => {
  const { config } = SIX_COPIES_PRESET;
  return {
    run: {
      scenario: {
        ...SIX_COPIES_PRESET,
        config: {
          ...config,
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

/** Sample words for the text field, chosen so that each is stored in a different place. */
const EXAMPLE_WORDS = ['tea', 'moon', 'bicycle', 'giraffe', 'yogurt'] as const;

/** Returns the text field and the action that insert the user's text, unmodified, as a new row. */
function insertControls(
  { run }: QuestionMoment,
  writer: string,
  label: string,
): Pick<QuestionCaption, 'action' | 'inputs'> {
  const nth = run.interventions.length + 1;
  const actionFor = (input: string): QuestionAction => ({
    label,
    acts: [consoleInsertOrdersAct(writer, primaryKeyForWord(input, nth), [input])],
    until: untilNote('commit-queued', millis(20)),
  });
  const example = EXAMPLE_WORDS[(nth - 1) % EXAMPLE_WORDS.length] ?? '';
  const field: QuestionInput = { kind: 'text', label: 'Word to insert', example, actionFor };
  return { action: actionFor(example), inputs: [field] };
}

/** Returns the caption that gives the row's location once the row is durable. */
function rowLocationCaption(
  { leaf, group, holders }: InsertedRowLocation,
  { view }: QuestionMoment,
): QuestionCaption {
  const nodes = spellCount(holders.length, 'storage node');
  const downHost = view.hosts.find((host) => isDownOrDestroyed(host));
  // A non-breaking space keeps "page" and its number on one line.
  const [pageText, groupText] = [`page\u00a0${leaf.no}`, `protection group ${group.id}`];
  const headline = `On ${pageText}, in ${groupText}, on ${nodes}.`;
  const detail = downHost
    ? `${downHost.id} is down. Once it restarts, it will catch up by gossip.`
    : `PG ${group.id} holds pages ${group.firstPage} to ${group.lastPage}. Only its six segments receive the row’s redo record.`;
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
      ...insertControls(moment, writer.id, 'Insert another row'),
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
    ...insertControls(moment, writer.id, 'Insert the row'),
  };
}

export const rowLocationQuestion: Question = {
  prediction,
  opening,
  caption,
  createRenderer: createRowLocationRenderer,
};
