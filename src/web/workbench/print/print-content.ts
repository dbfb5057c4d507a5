import { EventNarrator } from '../../../app/feeds/event-narrator.ts';
import type { EventListRow } from '../../../app/store/app-store.ts';
import { renderSceneSvg } from '../../../graphics/render/svg-painter.ts';
import type { LegendRow } from '../../../graphics/scene/drawing/export-figure.ts';
import { composeTheme } from '../../../graphics/scene/theme/palettes.ts';
import { narrateEvent } from '../../../sim/aurora/narration/narrate.ts';
import type { ClusterView, GroupView } from '../../../sim/aurora/view/view.ts';
import type { PageServices } from '../../kit/hooks/page.ts';
import { currentExportCaption } from '../../share/export/export-caption.ts';
import { buildLegendRows } from '../../share/export/legend.ts';

/**
 * The picture's size in CSS pixels. The width fills an A4 page inside its margins, so that 12 px
 * text prints at 9 pt.
 */
const PRINT_PICTURE_SIZE = { width: 688, height: 470 };
/** The limits below keep the printout to one or two pages. */
const MAX_KEY_EVENTS = 30;
const MAX_LOOKBACK_EVENTS = 3_000;
const MAX_GROUPS = 12;

/** A snapshot of everything that the printout shows. */
export interface PrintContent {
  readonly title: string;
  readonly facts: readonly string[];
  readonly caption: string;
  readonly link: string;
  /** A practice problem prints this in place of the run's details, which would give its answer away. */
  readonly problemText: string | undefined;
  /** The picture as SVG markup, or null if the current view is a table. */
  readonly picture: string | null;
  readonly view: ClusterView;
  /** The protection groups with the fewest healthy segments, at most `MAX_GROUPS`. */
  readonly groups: readonly GroupView[];
  /** The number of protection groups omitted from `groups`. */
  readonly otherGroups: number;
  /** The most recent key events, oldest first. */
  readonly keyEvents: readonly EventListRow[];
  readonly legend: readonly LegendRow[];
}

/**
 * Captures the current state for printing, with the picture drawn in the light theme at page width.
 */
export function capturePrintContent(page: PageServices): PrintContent {
  const { player, store, links, viewExports } = page;
  const { tab, title, caption, facts } = currentExportCaption(page);
  const theme = composeTheme('light', store.getState().settings.palette);
  const scene = viewExports.snapshot({ theme, size: PRINT_PICTURE_SIZE });
  const view = player.view();
  const { groups } = view;
  const worstFirst = groups.toSorted((a, b) => a.healthy - b.healthy || a.id - b.id);
  return {
    title,
    caption,
    facts,
    problemText: page.practice.current()?.problem.prompt.detail,
    link: links.currentLink(),
    picture: scene && renderSceneSvg(scene),
    view,
    groups: worstFirst.slice(0, MAX_GROUPS),
    otherGroups: Math.max(0, groups.length - MAX_GROUPS),
    keyEvents: recentKeyEvents(page),
    // The legend explains the picture's symbols, so omit it if there is no picture.
    legend: scene ? buildLegendRows(tab, theme, viewExports.overrides?.marks) : [],
  };
}

/** Returns the most recent key events up to the current position, oldest first. */
function recentKeyEvents({ player }: PageServices): readonly EventListRow[] {
  const narrator = new EventNarrator(narrateEvent, player);
  const found: EventListRow[] = [];
  const last = player.count();
  const oldest = Math.max(1, player.cachedRange().from, last - MAX_LOOKBACK_EVENTS);
  for (let count = last; count >= oldest && found.length < MAX_KEY_EVENTS; count--) {
    const event = player.eventAt(count);
    if (!event) continue;
    const rows = narrator.rows(event).filter(({ beat, minor }) => beat !== null && !minor);
    found.push(...rows.toReversed());
  }
  return found.slice(0, MAX_KEY_EVENTS).reverse();
}
