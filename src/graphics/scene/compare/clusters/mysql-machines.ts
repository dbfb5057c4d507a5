/** Draws MySQL's zones, instances and disks with the parts of Aurora's picture. */
import type {
  MysqlDisk,
  MysqlModel,
  MysqlServer,
  MysqlZone,
} from '../../../../analysis/compare/clusters/model.ts';
import type { ZonePlace } from '../../cluster/layout/types.ts';
import { drawCard, drawLabels } from '../../cluster/machine.ts';
import { drawRecordMark, textColor } from '../../cluster/marks.ts';
import { type Part, part } from '../../cluster/parts.ts';
import { drawBand, drawZoneLabel } from '../../cluster/zones.ts';
import type { Rect } from '../../drawing/display-list.ts';
import { after, center, rect, right } from '../../drawing/geometry.ts';
import { font, type Pen } from '../../drawing/pen.ts';
import { type CardPlace, drawBacklog, drawCachedPage, drawDisk } from './card.ts';
import type { MysqlLayout } from './layout.ts';

function drawServer(
  pen: Pen,
  server: MysqlServer,
  { page, box }: CardPlace,
  contents: string,
  isStandby: boolean,
): void {
  if (server.health === 'down') return;
  drawCachedPage(pen, server.page, page, [contents, '…']);
  const place = server.page ? ['page in', 'memory'] : ['in', 'memory'];
  const [x, w] = [right(page) + 6, right(box) - right(page) - 8];
  if (w < 48 || page.h < 26) return;
  for (const [k, line] of (isStandby ? ['only for', 'failover'] : place).entries())
    pen.labelIn(`place-${k}`, line, rect(x, center(page).y - 14 + 14 * k, w, 14));
}

function drawDisksLabel(pen: Pen, zone: MysqlZone, isPrimary: boolean, line: Rect): void {
  const { isStale, isResyncing } = zone;
  const owner = isPrimary ? 'primary' : 'standby';
  const text = isStale
    ? ['these disks get no more writes', 'no more writes']
    : [`the ${owner}’s own disks`, `${owner}’s disks`];
  const fill = textColor(pen.colors, isStale ? 'warn' : 'plain');
  pen.labelIn('disks', isResyncing ? ['these disks await a resync', 'resyncing'] : text, line, {
    align: 'center',
    fill,
  });
}

function zoneParts(
  zone: MysqlZone,
  place: ZonePlace,
  model: MysqlModel,
  { cards }: MysqlLayout,
  hasControls: boolean,
): Part[] {
  const { az, server, disks, isStale, isResyncing, isDown, action } = zone;
  const machines: readonly (MysqlServer | MysqlDisk)[] = [server, ...disks];
  const isPrimary = az === model.primaryAz;
  const backlog = model.backlog?.disk === disks[0].id ? model.backlog : null;
  const isServing = isPrimary && model.isOpen;
  const cached = model.hasRow ? 'other rows' : 'pages';
  const contents = isServing ? cached : 'no page';
  const drawZone = (pen: Pen): void => {
    drawBand(pen, place, isDown);
    drawZoneLabel(pen, { az, action, failure: null }, place, hasControls);
    // The replica's copy comes down between the two disks.
    const x = model.replica?.copy
      ? (cards.get(disks[1].id)?.box.x ?? 0) - 12
      : (cards.get(disks[0].id)?.box.x ?? 0);
    const line = { ...place.label, x, w: right(place.band) - x - 8 };
    if (backlog)
      pen.labelIn('disks', backlog.wordings, line, {
        face: font(13, 700),
        fill: textColor(pen.colors, 'fail'),
      });
    else drawDisksLabel(pen, zone, isPrimary, line);
  };
  // The reader's word matters more than the few records around it.
  const piled = backlog && !disks[0].note && model.client.name !== 'You' ? disks[0] : null;
  const drawContents = (pen: Pen, machine: MysqlServer | MysqlDisk, card: CardPlace): void => {
    if (backlog && machine === piled) drawBacklog(pen, backlog, card);
    else if ('record' in machine) drawDisk(pen, machine, card, isStale);
    else drawServer(pen, machine, card, contents, !isPrimary && !isStale);
  };
  const zoneData = [
    isDown,
    isStale,
    isResyncing,
    isPrimary,
    !model.replica?.copy,
    backlog?.wordings,
  ];
  const machinePart = (machine: MysqlServer | MysqlDisk): Part => {
    const pile = machine === piled && backlog?.pile;
    return part(machine.id, [machine, isServing, isPrimary, isStale, model.hasRow, pile], (pen) => {
      const card = cards.get(machine.id);
      if (!card) return;
      drawCard(pen, machine, card, isServing && machine === server);
      drawLabels(pen, machine, machine.names, card, hasControls && machine.counterpart !== null);
      drawContents(pen, machine, card);
    });
  };
  return [part(`mysql:${az}`, zoneData, drawZone), ...machines.map(machinePart)];
}

const KEY = [
  ['pending', 'not yet durable'],
  ['durable', 'durable'],
] as const;

function drawKey(pen: Pen, line: Rect): void {
  let rest = after(line, 10);
  for (const [mark, text] of KEY) {
    drawRecordMark(pen, mark, mark, rect(rest.x + 8, center(rest).y, 16, 11));
    rest = after(rest, 36 + pen.labelIn(`${mark}-label`, text, after(rest, 22)));
  }
  const order = ['Each numbered hop waits for the one before.', 'Hops go in order.'];
  pen.labelIn('order', order, rest, { align: 'right' });
}

export function mysqlMachineParts(
  model: MysqlModel,
  layout: MysqlLayout,
  hasKey: boolean,
  hasControls: boolean,
): readonly Part[] {
  return [
    ...model.zones.flatMap((zone, k) => {
      const place = layout.zones[k];
      return place ? zoneParts(zone, place, model, layout, hasControls) : [];
    }),
    part('mysql:key', hasKey, (pen) => hasKey && layout.key && drawKey(pen, layout.key)),
  ];
}
