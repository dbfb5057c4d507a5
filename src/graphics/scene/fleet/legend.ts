import {
  isDownOrPartitioned,
  SEGMENT_STATUSES,
  type SegmentStatus,
} from '../../../status/components/segments.ts';
import { sectorPath } from '../drawing/hexagon.ts';
import type { LegendEntry } from '../drawing/legend.ts';
import { sectorHatchPath } from '../drawing/sector-hatch.ts';
import { sectorStyle } from './hexagons.ts';
import { healthColorsOf } from './layout.ts';
import { CLOSED_OUTLINE_PATH, DETAILED_HEXAGON, partialOutlinePath } from './shapes.ts';
import { drawStripeSample } from './stripes.ts';

/** Large enough that a single sector's fill and outline are recognizable. */
const SECTOR_SCALE = 0.24;
/** The left sector, which is about as wide as it is high. */
const SAMPLE_SLOT = 'b';
const HEALTHY = 4;
const OUTLINE_SCALE = 0.1;

const sectorSymbol =
  (status: SegmentStatus): LegendEntry['draw'] =>
  (pen, { x, y }) => {
    const at = [x + 16, y, SECTOR_SCALE] as const;
    const style = sectorStyle(
      pen.colors,
      healthColorsOf(pen.colors),
      status,
      HEALTHY,
      SECTOR_SCALE,
    );
    pen.path('sector', 'sector', sectorPath(SAMPLE_SLOT, DETAILED_HEXAGON), at, style);
    if (isDownOrPartitioned(status))
      pen.path(
        'hatch',
        'state',
        sectorHatchPath(SAMPLE_SLOT, DETAILED_HEXAGON, Math.round(5 / SECTOR_SCALE)),
        at,
        {
          stroke: pen.colors.failStroke,
          width: 1,
        },
      );
  };

export const FLEET_LEGEND: readonly LegendEntry[] = [
  {
    name: 'Up to date',
    description: 'a healthy segment, labeled with its storage node',
    draw: sectorSymbol(SEGMENT_STATUSES.healthy),
  },
  {
    name: 'Catching up',
    description: 'reachable, but missing redo records that gossip will fill in',
    draw: sectorSymbol(SEGMENT_STATUSES['catching up']),
  },
  {
    name: 'Being repaired',
    description: 'a replacement segment; it cannot serve reads until the copy is complete',
    draw: sectorSymbol(SEGMENT_STATUSES.hydrating),
  },
  {
    name: 'Suspect',
    description: 'may have failed, so a replacement is being prepared',
    draw: sectorSymbol(SEGMENT_STATUSES.suspected),
  },
  {
    name: 'Down',
    description: 'its storage node or Availability Zone is down',
    draw: sectorSymbol(SEGMENT_STATUSES.down),
  },
  {
    name: 'Partitioned',
    description: 'its storage node is running, but unreachable',
    draw: sectorSymbol(SEGMENT_STATUSES.isolated),
  },
  {
    name: 'Number',
    description: 'how many segments are up; a smaller number below it names the protection group',
    draw: (pen, { x, y }) =>
      pen.text('count', '6', x, y + 5, { face: 'name', fill: pen.colors.text, align: 'center' }),
  },
  {
    name: 'Closed outline',
    description: 'the protection group has a write quorum',
    draw: (pen, { x, y }) =>
      pen.path('seal', 'seal', CLOSED_OUTLINE_PATH, [x, y, OUTLINE_SCALE], {
        stroke: pen.colors.ackStroke,
        width: 2,
      }),
  },
  {
    name: 'Broken outline',
    description: 'the protection group has no write quorum, so its writes are blocked',
    draw: (pen, { x, y }) =>
      pen.path('open', 'seal', partialOutlinePath(0b000111), [x, y, OUTLINE_SCALE], {
        stroke: pen.colors.failStroke,
        width: 2.5,
      }),
  },
  {
    name: 'Full-height stripes',
    description: 'pages of the first database, one stripe per page',
    draw: (pen, { x, y }) => drawStripeSample(pen, 0, x, y),
  },
  {
    name: 'Partial stripes',
    description: 'pages of other databases, with a different shape for each of the first four',
    draw: (pen, { x, y }) => drawStripeSample(pen, 1, x, y),
  },
  {
    name: 'Dashes',
    description: 'system pages (undo, catalog and space maps); a gap is a free page',
    draw: (pen, { x, y }) => drawStripeSample(pen, 'system', x, y),
  },
];
