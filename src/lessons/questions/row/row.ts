import '../../../scenario/load-all-modules.ts';
import { SIX_COPIES_PRESET } from '../../../scenario/six-copies.ts';
import { DEFAULT_VOLUME } from '../../../sim/database/volume.ts';
import { millis, START_POSITION } from '../../../sim/engine/time.ts';
import {
  currentWriter,
  isDownOrDestroyed,
  isNodeReachable,
} from '../../../status/components/machines.ts';
import { spellCount } from '../../../text/format.ts';
import type {
  Field,
  Moment,
  Opening,
  Question,
  QuestionAction,
  QuestionCaption,
} from '../question.ts';
import { commits } from '../until.ts';
import { insertAt } from '../write-at.ts';
import { type FoundRow, foundRow } from './found.ts';
import { rowPicture } from './picture.ts';
import { keyOf, WORDS } from './words.ts';

const GROUPS = 7;
const PAGES = 8;

const volume = {
  databases: DEFAULT_VOLUME.databases.map(({ name, tables }) => ({
    name,
    tables: tables.map(({ create }) => ({
      create,
      rows: WORDS.map((word) => [keyOf(word, 0), word]),
    })),
  })),
};

/** Some pages in each of several groups, and nobody who writes. */
const opening = (): Opening => {
  const { config } = SIX_COPIES_PRESET;
  return {
    run: {
      scenario: {
        ...SIX_COPIES_PRESET,
        config: {
          ...config,
          groups: GROUPS,
          pagesPerGroup: PAGES,
          cachePages: 2 * GROUPS * PAGES,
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

/** What stands there before anybody types: each would go elsewhere. */
const EXAMPLES = ['tea', 'moon', 'bicycle', 'giraffe', 'yogurt'] as const;

/** Puts what was typed into the table, as it is. */
function typing(
  { run }: Moment,
  writer: string,
  label: string,
): Pick<QuestionCaption, 'action' | 'fields'> {
  const nth = run.interventions.length + 1;
  const actionFor = (typed: string): QuestionAction => ({
    label,
    acts: [insertAt(writer, keyOf(typed, nth), [typed])],
    until: { ...commits(1, millis(20)), lingersUs: 600 },
  });
  const example = EXAMPLES[(nth - 1) % EXAMPLES.length] ?? '';
  const field: Field = { kind: 'text', label: 'Word to insert', example, actionFor };
  return { action: actionFor(example), fields: [field] };
}

/** Where the row is, once it is safe there. */
function found({ leaf, group, holders }: FoundRow, { view }: Moment): QuestionCaption {
  const nodes = spellCount(holders.length, 'storage node');
  const away = view.hosts.find((host) => isDownOrDestroyed(host));
  // A number stays beside what it counts.
  const [page, its] = [`page\u00a0${leaf.no}`, `protection group ${group.id}`];
  const headline = `On ${page}, in ${its}, on ${nodes}.`;
  const why = away
    ? `${away.id} is down. Once it restarts, it will catch up by gossip.`
    : `PG ${group.id} holds pages ${group.firstPage} to ${group.lastPage}. Only its six segments receive the row’s redo record.`;
  return { headline, why, isAnswered: true };
}

function caption(moment: Moment): QuestionCaption | null {
  const { view } = moment;
  const writer = currentWriter(view);
  if (!writer || !isNodeReachable(writer) || view.groups.some(({ writesOk }) => !writesOk))
    return null;
  const row = foundRow(moment);
  const isQueryPending = view.clients.some(({ waitingSinceUs }) => waitingSinceUs !== null);
  if (row && row.group.pgcl >= row.leaf.lsn && !isQueryPending)
    return { ...found(row, moment), ...typing(moment, writer.id, 'Insert another row') };
  if (row && isQueryPending) {
    return {
      headline: `The row goes on page ${row.leaf.no}, in key order.`,
      why: `That page is in protection group ${row.group.id}, so the redo record goes to that group’s six segments.`,
    };
  }
  if (isQueryPending)
    return {
      headline: 'The writer looks up the page for the new row.',
      why: 'A B+tree keeps the rows in key order.',
    };
  return {
    headline: 'Type a word to insert it as a row.',
    why: `This volume has ${spellCount(view.groups.length, 'protection group')} (PGs). Which one will hold your row?`,
    ...typing(moment, writer.id, 'Insert the row'),
  };
}

/** Where is my row? */
export const row: Question = { opening, caption, picture: rowPicture };
