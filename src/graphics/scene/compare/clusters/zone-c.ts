/** Draws MySQL's zone C: the button that adds a replica, or the band around that replica. */
import type { ReplicaOffer, Wordings } from '../../../../analysis/cluster/model.ts';
import type {
  MysqlReplica,
  TwoClustersModel,
} from '../../../../analysis/compare/clusters/model.ts';
import type { ZonePlace } from '../../cluster/layout/types.ts';
import { type Part, part } from '../../cluster/parts.ts';
import { drawBand, drawReplicaSlot, drawZoneLabel } from '../../cluster/zones.ts';
import type { Rect } from '../../drawing/display-list.ts';
import { after, bottom, center, rect, right } from '../../drawing/geometry.ts';
import { font, type Pen } from '../../drawing/pen.ts';
import type { MysqlLayout } from './layout.ts';

const LOW_BAND_PX = 70;
const NO_OFFER = [
  'MySQL has no replica here. The first screen’s 10 GB experiment can have one.',
  'No replica here. The 10 GB experiment can have one.',
  'Only 10 GB can have a replica.',
];

/** Returns the button's place, which is under the zone's label or, in a low band, beside it. */
export function offerBox({ band, label }: ZonePlace): Rect {
  if (band.h < LOW_BAND_PX) return rect(label.x + 42, band.y + 2, 116, band.h - 4);
  return rect(label.x, bottom(label), 182, Math.min(120, band.h - label.h - 6));
}

function drawZone(pen: Pen, place: ZonePlace, replica: MysqlReplica | null, hasPower: boolean) {
  drawBand(pen, place, !!replica?.isDown);
  drawZoneLabel(pen, { az: 'C', action: replica?.action ?? null, failure: null }, place, hasPower);
}

function drawVacancy(
  pen: Pen,
  place: ZonePlace,
  offer: ReplicaOffer | null,
  onlyAz: string | null,
  auroraOnly: Wordings | null,
): void {
  const { band } = place;
  const { warnText, muted } = pen.colors;
  const isLow = band.h < LOW_BAND_PX;
  if (offer) drawReplicaSlot(pen, { ...offer, count: 'on both sides' }, offerBox(place));
  const labelPx = isLow ? 48 : 6;
  const area = after(band, offer ? right(offerBox(place)) - band.x + 6 : labelPx);
  const alone = onlyAz && [
    `Only zone ${onlyAz} now gets MySQL’s writes`,
    `Only zone ${onlyAz} gets MySQL’s writes`,
  ];
  const lines = [alone || (offer ? null : NO_OFFER), auroraOnly]
    .filter((each) => each !== null)
    .slice(isLow ? -1 : 0);
  for (const [k, line] of lines.entries()) {
    const y = center(band).y + (k - lines.length / 2) * 22;
    pen.labelIn(`line-${k}`, line, rect(area.x, y, area.w - 6, 22), {
      face: font(isLow ? 12 : 13),
      fill: line === auroraOnly ? warnText : muted,
      align: 'center',
    });
  }
}

function drawOwnDisks(pen: Pen, { size, copy }: MysqlReplica, { zoneC, replica }: MysqlLayout) {
  const { label, band } = zoneC;
  const x = (replica?.disks[0].box.x ?? 0) + (copy?.source ? 20 : 0);
  const wordings = copy?.source
    ? [`a full copy of all ${size}`, 'a full copy']
    : ['the replica’s own disks', 'its own disks'];
  const text = copy ? wordings : [`its own disks, with a ${size} copy`, `its own ${size}`];
  const copying = { face: font(12, 600), fill: pen.colors.gossipText };
  const line = rect(x, label.y, right(band) - x - 8, label.h);
  pen.labelIn('disks', text, line, copy?.source ? copying : { align: 'center' });
}

export function zoneCPart(
  { mysql, aurora, auroraOnly }: TwoClustersModel,
  layout: MysqlLayout,
  hasControls: boolean,
): Part {
  const { replica, isOpen, zones, primaryAz } = mysql;
  if (replica)
    return part('mysql:C', [replica.isDown, !replica.copy, !replica.copy?.source], (pen) => {
      drawZone(pen, layout.zoneC, replica, hasControls);
      drawOwnDisks(pen, replica, layout);
    });
  const offer = (hasControls && aurora.replicaOffer) || null;
  const onlyAz = isOpen && zones.some(({ isStale }) => isStale) ? primaryAz : null;
  return part('mysql:C', [offer, onlyAz, auroraOnly], (pen) => {
    drawZone(pen, layout.zoneC, null, false);
    drawVacancy(pen, layout.zoneC, offer, onlyAz, auroraOnly);
  });
}
