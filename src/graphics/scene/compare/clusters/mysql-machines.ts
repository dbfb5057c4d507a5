/** Draws MySQL's zones, instances and disks with the parts of Aurora's picture. */
import type { Wordings } from '../../../../analysis/cluster-model/model.ts';
import type {
  MysqlDisk,
  MysqlModel,
  MysqlServer,
  MysqlZone,
} from '../../../../analysis/two-clusters/model.ts';
import { formatCount } from '../../../../text/format.ts';
import type { ZonePlace } from '../../cluster/layout/types.ts';
import { drawCard, drawLabels } from '../../cluster/machine.ts';
import { drawPageIcon, drawRecordMark, font, textColor } from '../../cluster/marks.ts';
import type { Part } from '../../cluster/parts.ts';
import {
  drawValuePage,
  drawValueRecord,
  drawWord,
  recordWordings,
} from '../../cluster/values/word.ts';
import { drawBand, drawZoneLabel } from '../../cluster/zones.ts';
import type { Rect } from '../../drawing/display-list.ts';
import { bottom, center, insetRect, rect, right } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';
import { after, drawLabel } from './label.ts';
import type { CardPlace, MysqlLayout } from './layout.ts';

function drawServer(
  pen: Pen,
  server: MysqlServer,
  { page, box }: CardPlace,
  contents: string,
): void {
  if (server.health === 'down') return;
  const { pageStroke, lineStrong } = pen.colors;
  drawValuePage(pen, 'page', server.page, page, server.page ? pageStroke : lineStrong);
  if (!server.page) drawLabel(pen, 'no-page', [contents, '…'], page, { align: 'center' });
  for (const [k, line] of (server.page ? ['page in', 'memory'] : ['in', 'memory']).entries()) {
    const beside = rect(
      right(page) + 6,
      center(page).y - 14 + 14 * k,
      right(box) - right(page) - 8,
      14,
    );
    if (beside.w >= 48 && page.h >= 26) drawLabel(pen, `place-${k}`, [line], beside);
  }
}

function drawDisk(pen: Pen, disk: MysqlDisk, place: CardPlace, isStale: boolean): void {
  const { record, recordCount, page, note } = disk;
  const { colors } = pen;
  const leftOf = (box: Rect) => ({ ...box, x: place.name.x, w: 32 });
  drawLabel(pen, 'log-label', ['log'], leftOf(place.record));
  drawLabel(pen, 'page-label', ['page'], leftOf(place.page));
  const contents = page ? 'other rows' : formatCount(recordCount, 'record');
  const size = recordCount > 0 ? [contents, '…'] : ['empty'];
  // A checkpoint drops a record once its page is on disk.
  const summary = page?.isChanged ? ['now in page', 'in page', '…'] : size;
  if (!record) drawLabel(pen, 'log-size', summary, place.record, { align: 'center' });
  else if (isStale) {
    // The primary may never have had this record, so it is neither durable nor on its way to that.
    pen.rect('record', 'pip', place.record, 3, { fill: colors.line });
    drawWord(pen, 'record', recordWordings(record.value), place.record, colors.text);
  } else
    drawValueRecord(pen, 'record', record.isDurable ? 'durable' : 'pending', record.value, {
      ...place.record,
      ...center(place.record),
    });
  if (page) drawValuePage(pen, 'page', page, place.page, colors.lineStrong);
  else
    drawPageIcon(pen, 'page', center(place.page), Math.min(place.page.h, 30), {
      stroke: colors.lineStrong,
    });
  if (!note) return;
  const tag = rect(place.box.x + 4, bottom(place.box) - 11, 40, 16);
  const fill = textColor(colors, note.tone);
  pen.rect('state-plate', 'label', tag, 4, { fill: colors.card, stroke: fill });
  drawLabel(pen, 'state', note.wordings, tag, { face: font(12, 600), fill, align: 'center' });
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
  const isServing = isPrimary && model.isOpen;
  const cached = model.hasRow ? 'other rows' : 'pages';
  const contents = isServing ? cached : 'no page';
  const drawZone = (pen: Pen): void => {
    drawBand(pen, place, isDown);
    drawZoneLabel(pen, { az, action, failure: null, instances: [], nodes: [] }, place, hasControls);
    const x = cards.get(disks[0].id)?.box.x ?? 0;
    const text = isStale
      ? 'these disks get no more writes'
      : `the ${isPrimary ? 'primary' : 'standby'}’s own disks`;
    const fill = textColor(pen.colors, isStale ? 'warn' : 'plain');
    drawLabel(
      pen,
      'disks',
      [isResyncing ? 'reset, to be copied again' : text],
      { ...place.label, x, w: right(place.band) - x - 8 },
      { align: 'center', fill },
    );
  };
  return [
    {
      key: az,
      owner: `mysql:${az}`,
      data: [isDown, isStale, isResyncing, isPrimary],
      draw: drawZone,
    },
    ...machines.map((machine) => ({
      key: machine.id,
      owner: machine.id,
      data: [machine, isServing, isStale, model.hasRow],
      draw(pen: Pen): void {
        const card = cards.get(machine.id);
        if (!card) return;
        drawCard(pen, machine, card, isServing && machine === server);
        drawLabels(pen, machine, machine.names, card, hasControls && machine.counterpart !== null);
        if ('record' in machine) drawDisk(pen, machine, card, isStale);
        else drawServer(pen, machine, card, contents);
      },
    })),
  ];
}

function drawEmptyZone(
  pen: Pen,
  band: Rect,
  onlyAz: string | null,
  auroraOnly: Wordings | null,
): void {
  const { colors } = pen;
  const place = {
    az: 'C',
    band,
    label: rect(band.x + 9, band.y, 64, Math.min(22, band.h)),
    overflow: null,
  };
  drawBand(pen, place, false);
  drawZoneLabel(
    pen,
    { az: 'C', action: null, failure: null, instances: [], nodes: [] },
    place,
    false,
  );
  const empty = onlyAz
    ? [
        `Nothing here, so only zone ${onlyAz} now gets MySQL’s writes`,
        `Only zone ${onlyAz} now gets MySQL’s writes`,
      ]
    : ['MySQL has nothing in this zone'];
  const isLow = band.h < 70;
  const lines = auroraOnly ? [...(isLow ? [] : [empty]), auroraOnly] : [empty];
  for (const [k, line] of lines.entries()) {
    const box = {
      ...(isLow ? after(band, 48) : insetRect(band, 6, 0)),
      y: center(band).y + (k - lines.length / 2) * 22,
      h: 22,
    };
    const fill = line === auroraOnly ? colors.warnText : colors.muted;
    drawLabel(pen, `line-${k}`, line, box, { face: font(isLow ? 12 : 13), fill, align: 'center' });
  }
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
  auroraOnly: Wordings | null,
  hasControls: boolean,
): readonly Part[] {
  const onlyAz =
    model.isOpen && model.zones.some(({ isStale }) => isStale) ? model.primaryAz : null;
  return [
    ...model.zones.flatMap((zone, k) => {
      const place = layout.zones[k];
      return place ? zoneParts(zone, place, model, layout, hasControls) : [];
    }),
    {
      key: 'C',
      owner: 'mysql:C',
      data: [onlyAz, auroraOnly],
      draw: (pen) => drawEmptyZone(pen, layout.emptyZone, onlyAz, auroraOnly),
    },
    {
      key: 'key',
      owner: 'mysql:key',
      data: null,
      draw: (pen) => layout.key && drawKey(pen, layout.key),
    },
  ];
}
