import { openScenario } from '../../../../app/browser/open-scenario.ts';
import {
  parseLsn,
  parseTimeUs,
  parseTxnOrPageRef,
} from '../../../../app/clock/parse-destination.ts';
import type { CheckerVerdict } from '../../../../app/selectors/verdict.ts';
import { noViolationsText } from '../../../../app/selectors/verdict.ts';
import type { EntityRef, EventListRow, PlayerSummary } from '../../../../app/store/app-store.ts';
import { GLOSSARY } from '../../../../lessons/glossary/glossary.ts';
import { PRESETS } from '../../../../scenario/presets.ts';
import type { ClusterView } from '../../../../sim/aurora/view/view.ts';
import { DNS_ID } from '../../../../sim/aurora/volume/topology.ts';
import { APPLICATION_ID } from '../../../../sim/database/statements/connections.ts';
import { formatCount } from '../../../../text/format.ts';
import { formatClockTime } from '../../../../text/time.ts';
import { type PageServices, usePage, useRunSummary } from '../../../kit/hooks/page.ts';
import { runMenuAction } from '../../hooks/use-run-action.ts';
import { findPaletteActions } from './palette-actions.ts';
import { commandEntries, searchKeywordsFor } from './palette-commands.ts';
import {
  OPERATIONS_DESTINATIONS,
  QUESTION_DESTINATIONS,
  STORY_AND_GLOSSARY_DESTINATIONS,
} from './palette-destinations.ts';
import type { PaletteEntry } from './palette-entries.ts';
import { orderResults } from './palette-order.ts';
import { pageCommandEntries } from './palette-page.ts';
import { PAPER_GUIDE_ENTRIES } from './palette-papers.ts';
import { MISCONCEPTION_ENTRIES, STORY_QUESTIONS, takesQuestions } from './palette-questions.ts';
import { SAMPLE_DESTINATIONS } from './palette-samples.ts';

function useJumpEntries(query: string): readonly PaletteEntry[] {
  const allocated = useRunSummary((summary) => summary.view?.volume.allocated ?? 0);
  const timeUs = parseTimeUs(query);
  const lsn = parseLsn(query);
  const entries: PaletteEntry[] = [];
  if (timeUs !== null) {
    entries.push({
      id: `moment ${timeUs}`,
      name: `Go to ${formatClockTime(timeUs)}`,
      category: 'time',
      onSelect: ({ director }) => director.seek({ timeUs, n: Number.MAX_SAFE_INTEGER }),
    });
  }
  const inspectEntry = ({ kind, id }: EntityRef): PaletteEntry => ({
    ...entryFor(kind, id, kind),
    name: `Inspect ${kind} ${id}`,
  });
  if (lsn !== null && lsn <= allocated)
    entries.push(inspectEntry({ kind: 'record', id: String(lsn) }));
  const numbered = parseTxnOrPageRef(query);
  if (numbered !== null) entries.push(inspectEntry(numbered));
  return entries;
}

/**
 * The entries shown for an empty query: commands that have no control on the page, most useful
 * first.
 */
const DEFAULT_ENTRY_IDS = [
  ...['do legend', 'do as-table', 'do follow', 'page rules', 'do help'],
  ...['do settings', 'page full screen', 'do print', 'page theme dark', 'page theme light'],
  ...['page open', 'page save', 'do about'],
];

export function useSearchResults(query: string): readonly PaletteEntry[] {
  const summary = useRunSummary((each) => each);
  const jumpEntries = useJumpEntries(query);
  const page = usePage();
  const asked = takesQuestions(page) ? MISCONCEPTION_ENTRIES : null;
  const entries = [...allPaletteEntries(page, summary, query), ...(asked ?? [])];
  if (asked && query.trim() === '') return [...STORY_QUESTIONS, ...asked];
  return query.trim() === ''
    ? DEFAULT_ENTRY_IDS.flatMap((item) => entries.find((entry) => entry.id === item) ?? [])
    : orderResults(query, jumpEntries, [...entries, ...eventEntries(summary.eventRows, query)]);
}

/** Returns every searchable entry, unranked. The query only chooses the target of the actions. */
export function allPaletteEntries(
  { commands, store }: Pick<PageServices, 'commands' | 'store'>,
  { view, branches, checker }: Pick<PlayerSummary, 'view' | 'branches' | 'checker'>,
  query: string,
): readonly PaletteEntry[] {
  const { selection } = store.getState();
  const actions = view ? findPaletteActions(view, query, { selection, commands }) : [];
  // Two commands can have the same name when nothing is selected, so duplicates are removed below.
  const commandItems = [...commandEntries(commands), ...pageCommandEntries()];
  return [
    ...QUESTION_DESTINATIONS,
    ...commandItems.filter(
      ({ name }, i) => commandItems.findIndex((entry) => entry.name === name) === i,
    ),
    // Listed after the commands, so that a command wins if an incident shares its keyword.
    ...OPERATIONS_DESTINATIONS,
    ...SAMPLE_DESTINATIONS,
    ...invariantEntries(checker),
    ...(view && view.groups.length > 1 ? GROUP_FOCUS_ENTRIES : []),
    ...(view ? entityEntries(view) : []),
    ...actions.map(({ id, action }) => ({
      id,
      name: action.label,
      category: 'command',
      keywords: searchKeywordsFor(action.id),
      disabledReason: action.disabledReason,
      changesRun: true,
      onSelect: (page: PageServices) => runMenuAction(page, action),
    })),
    ...STORY_AND_GLOSSARY_DESTINATIONS,
    ...PAPER_GUIDE_ENTRIES,
    ...PRESETS.map(({ id, title, says: description }) => ({
      id: `scenario ${id}`,
      name: title,
      category: 'scenario',
      description,
      onSelect: ({ app }: PageServices) => openScenario(app.player, store, id),
    })),
    // Branches that the user left by rewinding and taking a different action.
    ...branches.map(({ id, title, leftAt }) => ({
      id: `branch ${id}`,
      name: `${title}, left at ${formatClockTime(leftAt.timeUs)}`,
      category: 'branch',
      onSelect: ({ app }: PageServices) => app.player.switchToBranch(id),
    })),
  ];
}

const entryFor = (kind: EntityRef['kind'], id: string, category: string): PaletteEntry => ({
  id: `see ${kind} ${id}`,
  name: id,
  category,
  keywords: [category, `${id}, ${category}`],
  needsWorkbench: true,
  onSelect: ({ store }) => store.getState().select({ kind, id }),
});

function entityEntries(view: ClusterView): readonly PaletteEntry[] {
  return [
    ...view.instances.map(({ id, role }) => entryFor('instance', id, role)),
    ...view.hosts.map(({ id, az }) => entryFor('node', id, `storage node · AZ ${az}`)),
    ...view.zones.map(({ az }) => ({
      ...entryFor('zone', az, 'Availability Zone'),
      name: `Availability Zone ${az}`,
      keywords: [`zone ${az}`, `AZ ${az}`],
    })),
    ...view.groups.map(({ id }) => ({
      ...entryFor('group', String(id), 'protection group'),
      name: `Group ${id}`,
      keywords: [`protection group ${id}`, `PG ${id}`, `PG ${id}, protection group`],
    })),
    // The diagram shows these services only when they are relevant, but they can always be searched
    // for.
    { ...entryFor('service', 'control', 'service'), name: 'Control plane' },
    ...(view.store ? [entryFor('service', 'S3', 'object store')] : []),
    ...(view.application
      ? [
          { ...entryFor('client', APPLICATION_ID, 'connection pool'), name: 'Application' },
          { ...entryFor('service', DNS_ID, 'service'), name: 'DNS' },
        ]
      : []),
    ...(view.restored
      ? [{ ...entryFor('service', 'restored', 'service'), name: 'Restored volume' }]
      : []),
    ...view.groups.flatMap(({ segments }) =>
      segments.map(({ id, host, group, slot }) => ({
        ...entryFor('segment', id, 'segment'),
        name: `Copy of group ${group} on ${host}`,
        keywords: [
          `copy on ${host}`,
          `segment of PG ${group} on ${host}`,
          `PG ${group} slot ${slot}`,
        ],
      })),
    ),
  ];
}

/** Returns an entry that reports whether the protocol's invariants hold in this run. */
function invariantEntries(verdict: CheckerVerdict): readonly PaletteEntry[] {
  const { invariantCount, violations } = verdict;
  const [first] = violations;
  if (invariantCount === 0) return [];
  return [
    {
      id: 'page rules',
      name: first
        ? formatCount(violations.length, 'invariant violation')
        : noViolationsText(verdict),
      category: 'checker',
      keywords: ['rules', 'invariants', 'checker', 'is it correct'],
      onSelect: ({ director, links }) => {
        if (first) director.seek(first.at);
        else links.open(GLOSSARY.invariant.demoLink);
      },
    },
  ];
}

const groupFocusEntry = (focus: 'all' | null, name: string): PaletteEntry => ({
  id: `groups ${focus ?? 'newest'}`,
  name,
  category: 'command',
  needsWorkbench: true,
  onSelect: ({ store }) => store.getState().setFocusGroup(focus),
});

const GROUP_FOCUS_ENTRIES: readonly PaletteEntry[] = [
  groupFocusEntry('all', 'Show all protection groups'),
  groupFocusEntry(null, 'Show the protection group of the latest write or failure'),
];

const MAX_EVENT_RESULTS = 3;
/** Past events rank below commands and entities. */
const EVENT_WEIGHT = 0.7;

function eventEntries(events: readonly EventListRow[], query: string): readonly PaletteEntry[] {
  const words = query.toLowerCase().split(/\s+/);
  return events
    .filter(({ sentence }) => words.every((word) => sentence.toLowerCase().includes(word)))
    .slice(-MAX_EVENT_RESULTS)
    .toReversed()
    .map(({ key, sentence, position }) => ({
      id: `event ${key}`,
      name: sentence,
      category: `${formatClockTime(position.timeUs)} · event`,
      weight: EVENT_WEIGHT,
      onSelect: ({ director }) => director.seek(position),
    }));
}
