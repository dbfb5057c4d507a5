import { sqlAct, userSessionId } from '../../scenario/demonstrations/demonstration.ts';
import {
  insertRowsAct,
  THREE_DATABASE_VOLUME,
} from '../../scenario/demonstrations/demonstrations-volume.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { idleClusterOpening } from '../setup/openings.ts';
import type { Chapter } from '../steps/step.ts';

const { databases } = THREE_DATABASE_VOLUME;

/** A volume small enough for the reader to fill. */
const SMALL_VOLUME_CONFIG = { groups: 2, pagesPerGroup: 12, maxGroups: 16, cachePages: 48 };

/** Returns the acts that create the third database, its table and its first rows. */
const createBankDatabase = (): readonly Act[] => [
  sqlAct(
    userSessionId(4),
    'cluster',
    { kind: 'create-database', name: 'bank', ifMissing: false },
    ...databases.slice(2).flatMap(({ tables }) => tables.map(({ create }) => create)),
  ),
  insertRowsAct(userSessionId(4), 'bank', 'accounts', 1, 12),
];

export const VOLUME_GROWTH_CHAPTER: Chapter = {
  id: 's13',
  title: 'Growing the volume',
  minutes: 2,
  question: 'Where do a new database’s pages go, and what happens when the volume is full?',
  opening: idleClusterOpening({
    ...SMALL_VOLUME_CONFIG,
    volume: { databases: databases.slice(0, 2) },
  }),
  corrections: ['2', '17', '19'],
  steps: [
    {
      id: 'mixed',
      title: 'Two databases, one volume',
      intro: {
        headline:
          'A [[volume]] is made up of 10 GB [[protection groups (PGs)|PG]], each stored on six nodes.',
        detail:
          'This one has two groups, and it holds the [[pages|page]] of two databases, shop and blog.',
        more: 'In the Fleet view, select each group in turn. Which database’s pages are in which group?',
      },
      view: 'fleet',
      focus: ['group:0', 'group:1'],
      action: {
        label: 'Select both protection groups',
        selects: ['group:0', 'group:1'],
      },
      outcome: {
        headline: 'Both databases have pages in both groups.',
        detail:
          'Storage sees only page numbers, and only the database instances know which database a page belongs to.',
        more: 'The page number determines the protection group (see chapter 3), and each group is stored on six nodes, two per Availability Zone (AZ).',
      },
      claims: [{ check: 'groups', atLeast: 2 }, { not: { check: 'groups', atLeast: 3 } }],
      presenterNotes:
        'Ask what a storage node would need to know to keep databases apart, and where it would get that information.',
    },
    {
      id: 'another',
      title: 'Add a database',
      intro: {
        headline: 'Create a third database, bank, with an accounts table, and insert a dozen rows.',
        detail: 'The writer needs free pages for them.',
      },
      view: 'fleet',
      focus: ['group:0', 'group:1'],
      prediction: {
        question: 'Where do the new database’s pages go?',
        choices: [
          {
            text: 'Into a protection group of its own',
            feedback:
              'A protection group is 10 GB on each of six nodes, far too much for a dozen rows. Groups divide up the volume, not the databases.',
          },
          {
            text: 'Wherever the volume has free pages',
            correct: true,
            feedback:
              'All databases share one volume. A new table takes free pages, next to those of other databases.',
          },
          {
            text: 'Onto the least loaded nodes',
            feedback:
              'Aurora can move a segment off a hot node (SIGMOD 2017, §2.3). But a page’s protection group is fixed by its page number.',
          },
        ],
      },
      action: {
        label: 'Create the bank database and insert rows',
        acts: createBankDatabase(),
      },
      until: {
        all: [
          { noted: { type: 'statement', text: 'CREATE DATABASE bank' } },
          { noted: { type: 'commit-returned' }, times: 12 },
        ],
      },
      outcome: {
        headline: 'The new pages sit among the existing ones, and no protection group was added.',
        detail:
          'A common misconception is that databases are assigned to shards, each stored on three nodes.',
        more: 'Pages are placed without regard to their database, and every group has six segments (Aurora User Guide, June 2023; SIGMOD 2017, §2.2).',
      },
      claims: [
        { not: { noted: { type: 'group-founded' } } },
        { not: { noted: { type: 'statement-failed' } } },
        { not: { check: 'groups', atLeast: 3 } },
      ],
      presenterNotes:
        'SIGMOD 2017, §7.1, describes customers with tens of thousands of tenants and over 150,000 tables in one cluster.',
    },
    {
      id: 'grow',
      title: 'Add a protection group',
      intro: {
        headline:
          'A volume grows automatically as it fills, one [[protection group|PG]] at a time.',
        detail: 'Add one manually to see how.',
        more: 'The [[control plane]] picks six storage nodes, two per AZ, and creates the group’s segments on them. It then raises the [[geometry epoch]], the version number of the volume’s layout, much as the volume epoch changes with each new writer.',
      },
      view: 'fleet',
      focus: ['group:1'],
      action: { label: 'Add a protection group', acts: [{ op: 'grow' }] },
      until: { noted: { type: 'geometry-learnt' } },
      outcome: {
        headline: 'PG {group} now has six segments on six nodes.',
        detail: 'No data moved, because pages never change groups when the volume grows.',
        more: 'An instance that sends a request with an older geometry epoch is rejected, and must fetch the new layout. The maximum size depends on the engine version: 64 TB (SIGMOD 2017), 128 TiB (Aurora User Guide, June 2023), or 256 TiB (AWS re:Invent 2025).',
      },
      placeholders: { group: { of: { type: 'group-founded' }, field: 'group', as: 'name' } },
      claims: [
        { noted: { type: 'growth-placed' } },
        { noted: { type: 'group-founded', segments: 6 } },
        { check: 'groups', atLeast: 3 },
        { not: { noted: { type: 'copied' } } },
      ],
      presenterNotes:
        'A protection group here holds 12 pages instead of 10 GB, so that you can watch it fill up.',
    },
  ],
};
