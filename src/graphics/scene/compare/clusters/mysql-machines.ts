/** Draws MySQL's zones, instances and disks with the parts of Aurora's picture. */
import type {
  MysqlDisk,
  MysqlModel,
  MysqlServer,
  MysqlZone,
} from '../../../../analysis/compare/clusters/model.ts';
import type { ZonePlace } from '../../cluster/layout/types.ts';
import { drawCard, drawLabels } from '../../cluster/machine.ts';
import { drawRecordMark, font, textColor } from '../../cluster/marks.ts';
import type { Part } from '../../cluster/parts.ts';
import { drawValuePage } from '../../cluster/values/word.ts';
import { drawBand, drawZoneLabel } from '../../cluster/zones.ts';
import type { Rect } from '../../drawing/display-list.ts';
import { center, rect, right } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';
import { type CardPlace, drawBacklog, drawDisk } from './card.ts';
import { after, drawLabel } from './label.ts';
import type { MysqlLayout } from './layout.ts';

function drawServer(
  pen: Pen,
  server: MysqlServer,
  { page, box }: CardPlace,
  contents: string,
  isStandby: boolean,
): void {
  if (server.health === 'down') return;
  const { pageStroke, lineStrong } = pen.colors;
  drawValuePage(pen, 'page', server.page, page, server.page ? pageStroke : lineStrong);
  if (!server.page) drawLabel(pen, 'no-page', [contents, '…'], page, { align: 'center' });
  const place = server.page ? ['page in', 'memory'] : ['in', 'memory'];
  for (const [k, line] of (isStandby ? ['only for', 'failover'] : place).entries()) {
    const beside = rect(
      right(page) + 6,
      center(page).y - 14 + 14 * k,
      right(box) - right(page) - 8,
      14,
    );
    if (beside.w >= 48 && page.h >= 26) drawLabel(pen, `place-${k}`, [line], beside);
  }
}

function drawDisksLabel(pen: Pen, zone: MysqlZone, isPrimary: boolean, line: Rect): void {
  const { isStale, isResyncing } = zone;
  const owner = isPrimary ? 'primary' : 'standby';
  const text = isStale
    ? ['these disks get no more writes', 'no more writes']
    : [`the ${owner}’s own disks`, `${owner}’s disks`];
  const fill = textColor(pen.colors, isStale ? 'warn' : 'plain');
  drawLabel(pen, 'disks', isResyncing ? ['these disks await a resync', 'resyncing'] : text, line, {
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
    drawZoneLabel(pen, { az, action, failure: null, instances: [], nodes: [] }, place, hasControls);
    // The replica's copy comes down between the two disks.
    const x = model.replica?.copy
      ? (cards.get(disks[1].id)?.box.x ?? 0) - 12
      : (cards.get(disks[0].id)?.box.x ?? 0);
    const line = { ...place.label, x, w: right(place.band) - x - 8 };
    if (backlog)
      drawLabel(pen, 'disks', backlog.wordings, line, {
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
  return [
    {
      key: az,
      owner: `mysql:${az}`,
      data: [isDown, isStale, isResyncing, isPrimary, !model.replica?.copy, backlog?.wordings],
      draw: drawZone,
    },
    ...machines.map((machine) => ({
      key: machine.id,
      owner: machine.id,
      data: [
        machine,
        isServing,
        isPrimary,
        isStale,
        model.hasRow,
        machine === piled && backlog?.pile,
      ],
      draw(pen: Pen): void {
        const card = cards.get(machine.id);
        if (!card) return;
        drawCard(pen, machine, card, isServing && machine === server);
        drawLabels(pen, machine, machine.names, card, hasControls && machine.counterpart !== null);
        drawContents(pen, machine, card);
      },
    })),
  ];
}

const KEY = [
  ['pending', 'not yet durable'],
  ['durable', 'durable'],
] as const;

function drawKey(pen: Pen, line: Rect): void {
  let rest = after(line, 10);
  for (const [mark, text] of KEY) {
    drawRecordMark(pen, mark, mark, rect(rest.x + 8, center(rest).y, 16, 11));
    rest = after(rest, 36 + drawLabel(pen, `${mark}-label`, [text], after(rest, 22)));
  }
  drawLabel(
    pen,
    'order',
    ['Each numbered hop waits for the one before.', 'Hops go in order.'],
    rest,
    { align: 'right' },
  );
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
    {
      key: 'key',
      owner: 'mysql:key',
      data: hasKey,
      draw: (pen) => hasKey && layout.key && drawKey(pen, layout.key),
    },
  ];
}
