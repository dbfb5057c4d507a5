import { openScenario } from '../../../../app/browser/open-scenario.ts';
import { parseLsn, parseTimeUs, parseTxnOrPageRef } from '../../../../app/clock/destination.ts';
import type { CheckerVerdict } from '../../../../app/reading/verdict.ts';
import type { EntityRef, EventListRow, PlayerSummary } from '../../../../app/store/app-store.ts';
import { formatClockTime } from '../../../../sim/aurora/narration/clock-text.ts';
import type { ClusterView } from '../../../../sim/aurora/view/view.ts';
import { formatCount } from '../../../../text/format.ts';
import type { Action } from '../../actions/power-action.ts';
import { type PageParts, usePage, useSummary } from '../../hooks/page.ts';
import { usePerform } from '../../hooks/use-perform.ts';
import { commandLines, searchKeywordsFor } from './palette-commands.ts';
import type { PaletteAction } from './palette-deeds.ts';
import { type PaletteLine, rankEntries } from './palette-lines.ts';
import { pageLines } from './palette-page.ts';
import { PAPER_LINES } from './palette-papers.ts';
import {
  GLOSSARY_DESTINATIONS,
  type PalettePlace,
  PLACES,
  QUESTION_PLACES,
} from './palette-places.ts';

type Around = Pick<
  PageParts,
  'questions' | 'commands' | 'player' | 'sqlRunner' | 'store' | 'story'
>;

/** A moment, record, transaction or page that was typed: there whatever else is found. */
function useDestinations(text: string): readonly PaletteLine[] {
  const { player, store } = usePage();
  const allocated = useSummary((summary) => summary.view?.volume.allocated ?? 0);
  const timeUs = parseTimeUs(text);
  const lsn = parseLsn(text);
  const lines: PaletteLine[] = [];
  if (timeUs !== null) {
    lines.push({
      item: `moment ${timeUs}`,
      name: `Go to ${formatClockTime(timeUs)}`,
      is: 'time',
      choose: () => player.seek({ timeUs, n: Number.MAX_SAFE_INTEGER }),
    });
  }
  const inspectEntry = (selection: EntityRef): PaletteLine => ({
    item: `${selection.kind} ${selection.id}`,
    name: `Inspect ${selection.kind} ${selection.id}`,
    is: selection.kind,
    inTools: true,
    choose: () => store.getState().select(selection),
  });
  if (lsn !== null && lsn <= allocated)
    lines.push(inspectEntry({ kind: 'record', id: String(lsn) }));
  const numbered = parseTxnOrPageRef(text);
  if (numbered !== null) lines.push(inspectEntry(numbered));
  return lines;
}

/** What has no control on the page, in the order in which it is wanted: there before anything is typed. */
const USEFUL = [
  ...['do legend', 'do as-table', 'do follow', 'page rules', 'do help'],
  ...['do settings', 'page full screen', 'do print', 'page theme dark', 'page theme light'],
  ...['page open', 'page save', 'do about'],
];

/** What answers what was typed; `actions` is what can be done to what is selected, or was typed. */
export function useFound(text: string, actions: readonly PaletteAction[]): readonly PaletteLine[] {
  const page = usePage();
  const perform = usePerform();
  const summary = useSummary((each) => each);
  const destinations = useDestinations(text);
  const lines = offerOf(page, { actions, perform, summary });
  return text.trim() === ''
    ? USEFUL.flatMap((item) => lines.find((line) => line.item === item) ?? [])
    : [
        ...destinations,
        ...rankEntries(text, [...lines, ...eventLines(page, summary.eventRows, text)]),
      ];
}

interface EntrySources {
  readonly actions: readonly PaletteAction[];
  readonly summary: Pick<PlayerSummary, 'view' | 'branches' | 'checker'>;
  perform(action: Action): void;
}

/** Everything that can be found. */
export function offerOf(
  page: Around,
  { actions, perform, summary }: EntrySources,
): readonly PaletteLine[] {
  const { commands, player, store } = page;
  const { view, branches, checker } = summary;
  // Two commands may come to the same while nothing is selected.
  const orders = [...commandLines(commands), ...pageLines(page)];
  return [
    ...placeLines(page, QUESTION_PLACES),
    ...orders.filter(({ name }, i) => orders.findIndex((line) => line.name === name) === i),
    ...rulesLines(page, checker),
    ...(view && view.groups.length > 1 ? groupsLines(page) : []),
    ...(view ? entityEntries(view) : []).map(({ selection, ...thing }) => ({
      ...thing,
      item: `see ${selection.kind} ${selection.id}`,
      inTools: true,
      choose: () => store.getState().select(selection),
    })),
    ...actions.map(({ item, action }) => ({
      item,
      name: action.label,
      is: 'command',
      others: searchKeywordsFor(action.id),
      why: action.blocked,
      acts: true,
      choose: () => perform(action),
    })),
    ...placeLines(page, PLACES),
    ...PAPER_LINES,
    ...player.scenarios().map(({ id, title, says: description }) => ({
      item: `scenario ${id}`,
      name: title,
      is: 'scenario',
      description,
      choose: () => player.keepPlayingAcross(() => openScenario(player, store, id)),
    })),
    // Runs that were left when their past was changed.
    ...branches.map(({ id, title, leftAt }) => ({
      item: `branch ${id}`,
      name: `${title}, left at ${formatClockTime(leftAt.timeUs)}`,
      is: 'branch',
      choose: () => player.switchToBranch(id),
    })),
  ];
}

interface EntityEntry extends Pick<PaletteLine, 'name' | 'is' | 'others'> {
  readonly selection: EntityRef;
}

function entityEntries(view: ClusterView): readonly EntityEntry[] {
  const of = (kind: EntityRef['kind'], id: string, is: string): EntityEntry => ({
    name: id,
    is,
    others: [is, `${id}, ${is}`],
    selection: { kind, id },
  });
  return [
    ...view.instances.map(({ id, role }) => of('instance', id, role)),
    ...view.hosts.map(({ id, az }) => of('node', id, `storage node · AZ ${az}`)),
    ...view.zones.map(({ az }) => ({
      ...of('zone', az, 'Availability Zone'),
      name: `Availability Zone ${az}`,
      others: [`zone ${az}`, `AZ ${az}`],
    })),
    ...view.groups.map(({ id }) => ({
      ...of('group', String(id), 'protection group'),
      name: `PG ${id}`,
      others: [`protection group ${id}`, `group ${id}`, `PG ${id}, protection group`],
    })),
    // The picture has these only while they have something to tell.
    { ...of('service', 'control', 'service'), name: 'Control plane' },
    ...(view.store ? [of('service', 'S3', 'object store')] : []),
    ...(view.restored
      ? [{ ...of('service', 'restored', 'service'), name: 'Restored volume' }]
      : []),
    ...view.groups.flatMap(({ segments }) =>
      segments.map(({ id, host, group, slot }) => ({
        ...of('segment', id, 'segment'),
        name: `Segment of PG ${group} on ${host}`,
        others: [`copy on ${host}`, `PG ${group} slot ${slot}`],
      })),
    ),
  ];
}

/** How well the rules of the protocol hold in this run. */
function rulesLines(
  page: Around,
  { invariantCount, violations }: CheckerVerdict,
): readonly PaletteLine[] {
  const [first] = violations;
  if (invariantCount === 0) return [];
  return [
    {
      item: 'page rules',
      name: first
        ? formatCount(violations.length, 'invariant violation')
        : `All ${invariantCount} invariants hold`,
      is: 'checker',
      others: ['rules', 'invariants', 'checker', 'is it correct'],
      choose: () => {
        if (first) page.player.seek(first.at);
        else GLOSSARY_DESTINATIONS.find(({ item }) => item === 'word invariant')?.open(page);
      },
    },
  ];
}

/** Which groups the picture is about. */
const groupsLines = ({ store }: Around): readonly PaletteLine[] => [
  {
    item: 'groups all',
    name: 'Show all protection groups',
    is: 'command',
    inTools: true,
    choose: () => store.getState().setFocusGroup('all'),
  },
  {
    item: 'groups newest',
    name: 'Show the protection group of the latest write',
    is: 'command',
    inTools: true,
    choose: () => store.getState().setFocusGroup(null),
  },
];

const MAX_EVENT_RESULTS = 3;
/** What happened counts less than what there is. */
const HAPPENED = 0.7;

/** The newest of the events at hand that the words are in. */
function eventLines(
  { player }: Around,
  events: readonly EventListRow[],
  text: string,
): readonly PaletteLine[] {
  const words = text.toLowerCase().split(/\s+/);
  return events
    .filter(({ sentence }) => words.every((word) => sentence.toLowerCase().includes(word)))
    .slice(-MAX_EVENT_RESULTS)
    .toReversed()
    .map(({ key, sentence, position }) => ({
      item: `event ${key}`,
      name: sentence,
      is: `${formatClockTime(position.timeUs)} · event`,
      weight: HAPPENED,
      choose: () => player.seek(position),
    }));
}

const placeLines = (page: Around, places: readonly PalettePlace[]): readonly PaletteLine[] =>
  places.map(({ open, ...place }) => ({
    ...place,
    choose: () => {
      open(page);
    },
  }));
