import { PAGE_READ_STAGES, type PageReadLifecycle } from '../../../analysis/history/page-tale.ts';
import type { MeasureText } from '../../../graphics/scene/drawing/display.ts';
import type { Run } from '../../../scenario/run.ts';
import { SIX_COPIES_PRESET } from '../../../scenario/six-copies.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-happening.ts';
import type { HostView, InstanceView } from '../../../sim/aurora/view/view.ts';
import type { SegmentPageView } from '../../../sim/aurora/view/view-copy.ts';
import { type Micros, millis, seconds } from '../../../sim/engine/time.ts';
import {
  findHostView,
  findInstanceView,
  isDownOrDestroyed,
  isNodeReachable,
  isUp,
} from '../../../status/components/machines.ts';
import { capitalize, spellCount } from '../../../text/format.ts';
import { createSegmentRenderer } from '../copy/copy-picture.ts';
import { describePageContents } from '../copy/page-lines.ts';
import { ROWS } from '../copy/pages.ts';
import type { LackedRow } from '../lacked-rows.ts';
import type { Moment, Opening, Question, QuestionCaption, Until } from '../question.ts';
import { type Next, type Seen, seenIn } from './seen.ts';

/** So many stations a page has passed that is built. */
const BUILT = PAGE_READ_STAGES.indexOf('built') + 1;

/** A page that no replica has was changed three times of late, and the next write is some milliseconds away. */
const run: Run = {
  scenario: {
    ...SIX_COPIES_PRESET,
    config: {
      ...SIX_COPIES_PRESET.config,
      workload: { ...SIX_COPIES_PRESET.config.workload, skewPermille: 0 },
    },
  },
  seed: 340,
  interventions: [],
};

const opening = (): Opening => ({ run, at: { timeUs: 45_000, n: 0 }, rateUs: 300 });

/** Something becomes of the page that somebody asked for; others ask for pages, too. */
const comes =
  ({ page, replica }: LackedRow, type: `page-${'requested' | 'base' | 'answered' | 'admitted'}`) =>
  ({ notes }: AuroraEvent): boolean =>
    notes.some((note) => note.type === type && note.page === page && note.instance === replica);

/** A second of the screen shows so much: messages take some tenths of a millisecond, a record some microseconds. */
const PACE = { query: 1_000, question: 300, silence: 1_000, response: 250 };
/** However many changes there are, the page is built in two seconds or so. */
const buildingPace = (changes: number): Micros => 4 + 3 * changes;

/** `isSilent`: whoever is asked first does not answer, and another is asked after a while. */
const isBuilt = ({ row, changes }: Next, isSilent: boolean): Until => ({
  comes: comes(row, 'page-requested'),
  withinUs: millis(5),
  rateUs: PACE.query,
  next: {
    comes: comes(row, 'page-base'),
    withinUs: millis(5),
    rateUs: isSilent ? PACE.silence : PACE.question,
    next: {
      comes: comes(row, 'page-answered'),
      withinUs: 100,
      rateUs: buildingPace(changes),
      next: { comes: comes(row, 'page-admitted'), withinUs: millis(5), rateUs: PACE.response },
    },
  },
});

/** What is left to read; nothing where a replica has every page that was changed lately. */
function reading({ next, read }: Seen, isSilent: boolean): Pick<QuestionCaption, 'action'> {
  if (!next) return {};
  const [row] = next.row.where;
  const label =
    !read && row && 'value' in row
      ? `Read row ${row.value} on ${next.row.replica}`
      : 'Read another row';
  return { action: { label, acts: [next.row.read], until: isBuilt(next, isSilent) } };
}

/** Whoever reads is gone, or not back yet; null while it serves. */
function aboutReader(reader: InstanceView): QuestionCaption | null {
  if (isUp(reader)) return null;
  const { id } = reader;
  const why = 'No data is lost: the pages and the redo log are on the storage nodes.';
  if (!isDownOrDestroyed(reader))
    return { headline: `${id} is restarting with an empty cache.`, why };
  const isBack: Until['comes'] = ({ notes }) =>
    notes.some((note) => note.type === 'instance' && note.instance === id && note.state === 'up');
  return {
    headline: `${id} is down. It held only cached pages.`,
    why,
    action: {
      label: `Restart ${id}`,
      acts: [{ op: 'restore', target: id }],
      until: { comes: isBack, withinUs: seconds(1), rateUs: 40_000 },
    },
  };
}

/** How many other copies could build the page: they run, and have all of its changes. */
const othersIn = ({ view, group }: Moment, { focus, page }: Seen): number =>
  group.segments.filter(({ id, host, kind, scl }) => {
    const node = findHostView(view, host);
    const isUpToDate = kind === 'full' && scl >= (page?.laterRecords.at(-1)?.lsn ?? 0);
    return id !== focus.segment && isUpToDate && node !== undefined && isNodeReachable(node);
  }).length;

const othersText = (count: number): string =>
  count === 0
    ? 'No other storage node can reconstruct this page right now.'
    : `${capitalize(spellCount(count, 'other storage node'))} can reconstruct the same page from the same redo records.`;

/** A page is asked for, and not there yet. */
function pendingReadCaption(
  { instance, recordCount }: PageReadLifecycle,
  host: string,
): QuestionCaption {
  return recordCount === null
    ? {
        headline: `${instance} asks ${host} for this page.`,
        why: 'Any storage node with an up-to-date redo log can serve it.',
      }
    : {
        headline: `${host} applies the redo records to its old page.`,
        why: 'It applies them one at a time, in LSN order.',
      };
}

/** The copy that is shown has no power; what is read meanwhile has to come from another. */
function aboutDead({ id, state }: HostView, others: number, isRequested: boolean): QuestionCaption {
  const why = othersText(others);
  if (isRequested) return { headline: `${id} does not respond.`, why };
  return state === 'lost'
    ? { headline: `${id} was destroyed, along with its disk.`, why }
    : { headline: `${id} is down. Its log and pages are still on disk.`, why };
}

/** Nobody has read anything yet. */
function before({ page, focus }: Seen, host: string): QuestionCaption {
  const count = page?.laterRecords.length ?? 0;
  const cacheMissText = `Read replica ${focus.reader} has not cached this page, so it must ask a storage node.`;
  return count === 0
    ? { headline: `${host} has the latest version of this page.`, why: cacheMissText }
    : {
        headline: `${host} has an old page and ${spellCount(count, 'newer redo record')}.`,
        why: `The numbers on its log are LSNs. ${cacheMissText}`,
      };
}

/**
 * Counts only what the picture shows. Several records may change one row, and the node may have folded some of them
 * into its stored page since the read.
 */
function appliedText(records: number, page: SegmentPageView | null): string {
  const { lines = [], changes = [] } = page ? describePageContents(page, false, ROWS) : {};
  if (changes.filter(({ isApplied }) => isApplied).length !== records)
    return 'It applied the newer redo records to the old page, in LSN order.';
  const rows = lines.filter(({ isNew }) => isNew).length;
  const target = rows > 0 && rows < records ? `${spellCount(rows, 'row')} of ` : '';
  const order = records > 1 ? ', in LSN order' : '';
  return `It applied ${spellCount(records, 'record')} to ${target}the old page${order}.`;
}

const ONE_NODE = 'Normal reads use one node, not a quorum.';

const after = (
  { recordCount }: PageReadLifecycle,
  { page }: Seen,
  host: string,
): QuestionCaption =>
  recordCount
    ? {
        headline: `${host} reconstructed this page from its redo log.`,
        why: `${appliedText(recordCount, page)} ${ONE_NODE}`,
      }
    : {
        headline: `${host} already had the latest version of this page.`,
        why: `There were no newer redo records to apply. ${ONE_NODE}`,
      };

/** What the copy that is shown has, or makes. */
function segmentCaption(moment: Moment, seen: Seen, node: HostView): QuestionCaption {
  const { read } = seen;
  const isPending = read !== null && read.stages.length < BUILT;
  const isAnswered = read !== null && !isPending;
  if (isDownOrDestroyed(node)) {
    const others = othersIn(moment, seen);
    const action = isPending || others === 0 ? {} : reading(seen, true);
    return { ...aboutDead(node, others, isPending), isAnswered, ...action };
  }
  if (isPending) return pendingReadCaption(read, node.id);
  const baseCaption = read ? after(read, seen, node.id) : before(seen, node.id);
  return { ...baseCaption, isAnswered, ...reading(seen, false) };
}

function caption(moment: Moment): QuestionCaption | null {
  const { view, group } = moment;
  const seen = seenIn(moment);
  const { focus, page } = seen;
  const reader = findInstanceView(view, focus.reader ?? null);
  const segment = group.segments.find(({ id }) => id === focus.segment);
  const node = findHostView(view, segment?.host ?? null);
  if (!reader || !node || !page) return null;
  return aboutReader(reader) ?? segmentCaption(moment, seen, node);
}

/** Where do pages come from? */
export const page: Question = {
  opening,
  caption,
  picture: (measure: MeasureText) =>
    createSegmentRenderer(measure, (moment) => seenIn(moment).focus),
};
