import type { LegendEntry } from '../drawing/legend.ts';
import type { SegmentAppearance } from '../lesson-diagrams/group-hexagon.ts';
import { drawGroupHexagon, drawSectors } from '../lesson-diagrams/group-hexagon.ts';
import { drawPage } from '../lesson-diagrams/group-pages.ts';

/** The symbol is the left sector, which is about as wide as it is high. */
const sector = (appearance: SegmentAppearance, name: string, description: string): LegendEntry => ({
  name,
  description,
  draw: (pen, { x, y }) =>
    drawSectors(pen, { x: x + 15, y, r: 23 }, [{ slot: 'b', appearance, owner: name }]),
});

export const FLEET_LEGEND: readonly LegendEntry[] = [
  sector('idle', 'Up to date', 'a healthy copy (segment), labeled with its storage node'),
  sector('behind', 'Catching up', 'reachable, but missing redo records that gossip will fill in'),
  sector(
    'copying',
    'Being repaired',
    'a replacement copy; it cannot serve reads until it is complete',
  ),
  sector('suspect', 'Suspect', 'corrupted, or may have failed and is being replaced'),
  sector('dead', 'Down', 'its storage node or Availability Zone is down'),
  sector('partitioned', 'Partitioned', 'its storage node is running, but unreachable'),
  {
    name: 'Closed outline',
    description: 'the protection group has a write quorum',
    draw: (pen, at) => drawGroupHexagon(pen, { ...at, r: 10 }, []),
  },
  {
    name: 'Broken outline',
    description: 'the protection group has no write quorum, so its writes are blocked',
    draw: (pen, at) => drawGroupHexagon(pen, { ...at, r: 10 }, [], false),
  },
  {
    name: 'Page',
    description: 'each of the first four databases has its own icon; system pages are gray',
    draw: (pen, at) => drawPage(pen, 'page', at, 16, 0),
  },
];
