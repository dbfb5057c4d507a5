import { EventNarrator } from '../../../app/feeds/event-narrator.ts';
import type { EventListRow } from '../../../app/store/app-store.ts';
import { renderSceneSvg } from '../../../graphics/render/svg-painter.ts';
import type { LegendRow } from '../../../graphics/scene/drawing/export-figure.ts';
import { composeTheme } from '../../../graphics/scene/theme/palettes.ts';
import { narrateEvent } from '../../../sim/aurora/narration/narrate.ts';
import type { ClusterView, GroupView } from '../../../sim/aurora/view/view.ts';
import { currentExportCaption } from '../export/export-caption.ts';
import { buildLegendRows } from '../export/legend.ts';
import type { PageServices } from '../hooks/page.ts';

/** The width of an A4 page within its margins in CSS pixels: letters of 12 are 9 points. */
const PRINT_PICTURE_SIZE = { width: 688, height: 470 };
/** What fits on a sheet or two together with everything else. */
const MAX_KEY_EVENTS = 30;
const MAX_LOOKBACK_EVENTS = 3_000;
const MAX_GROUPS = 12;

/** Everything the sheet says, taken at one moment. */
export interface PrintContent {
  readonly title: string;
  readonly facts: readonly string[];
  readonly caption: string;
  readonly link: string;
  /** The picture as SVG; null where the view is a table. */
  readonly picture: string | null;
  readonly view: ClusterView;
  /** The groups that are worst off. */
  readonly groups: readonly GroupView[];
  /** Groups that are not among them. */
  readonly otherGroups: number;
  /** Oldest first. */
  readonly keyEvents: readonly EventListRow[];
  readonly legend: readonly LegendRow[];
}

/** Takes down the present moment, drawn in light for the width of a page. */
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
    link: links.currentLink(),
    picture: scene && renderSceneSvg(scene),
    view,
    groups: worstFirst.slice(0, MAX_GROUPS),
    otherGroups: Math.max(0, groups.length - MAX_GROUPS),
    keyEvents: recentKeyEvents(page),
    // Without a picture there are no marks to explain.
    legend: scene ? buildLegendRows(tab, theme, viewExports.overrides?.marks) : [],
  };
}

/** The last beats up to the present moment. */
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
