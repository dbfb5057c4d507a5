/** Draws what storage nodes and instances share: the card, name, note and controls. */
import type { MachineModel, Wordings } from '../../../analysis/cluster-model/model.ts';
import { center } from '../drawing/geometry.ts';
import { drawIcon } from '../drawing/icons.ts';
import type { Pen } from '../drawing/pen.ts';
import type { MachinePlace } from './layout/types.ts';
import { baselineAt, DASH, fitText, font, textColor } from './marks.ts';

const LENS = 'M11 18a7 7 0 1 0 0-14a7 7 0 0 0 0 14M16 16l5 5M8 11h6';

export const cardRadius = ({ box }: MachinePlace): number => Math.min(11, box.h / 4);

export function drawCard(
  pen: Pen,
  { health }: MachineModel,
  place: MachinePlace,
  isHeavy: boolean,
): void {
  const { colors } = pen;
  const solid = isHeavy
    ? { stroke: colors.text, width: 2 }
    : { stroke: colors.lineStrong, width: 1.25 };
  const edge = health === 'up' ? solid : { stroke: colors.failStroke, width: 1.5, dash: DASH };
  pen.rect('plate', 'frame', place.box, cardRadius(place), { fill: colors.card, ...edge });
  if (health === 'down')
    pen.hatch('down', place.box, cardRadius(place), colors.fail, colors.dark ? 0.3 : 0.17, 7);
}

/** Returns the longest name that fits, in the largest type that it fits in. */
function fitName(pen: Pen, names: Wordings, { name, namePx }: MachinePlace) {
  for (const text of names)
    for (const size of [namePx, Math.min(namePx, 17), Math.min(namePx, 14)]) {
      const face = font(size, 700);
      if (pen.measure(text, face.font) <= name.w) return { text, face };
    }
  return { text: names.at(-1) ?? '', face: font(12, 700) };
}

export function drawLabels(
  pen: Pen,
  machine: MachineModel,
  names: Wordings,
  place: MachinePlace,
  hasControls: boolean,
): void {
  const { colors } = pen;
  const { note, health, action } = machine;
  const { box, name, power, magnifier, isOpen } = place;
  if (box.h < 11) return;
  const noteFace = font(box.h < 56 ? 12 : 13, note?.tone === 'plain' ? 500 : 600);
  const noteText = note && place.note ? fitText(pen, note.wordings, noteFace, place.note.w) : '';
  const { text, face } = fitName(pen, names, place);
  const fill = health === 'up' ? colors.text : colors.failText;
  pen.text('name', text, name.x, baselineAt(center(name).y, face), { face, fill });
  if (note && place.note) {
    const style = { face: noteFace, fill: textColor(colors, note.tone) };
    pen.text('state', noteText, place.note.x, baselineAt(center(place.note).y, noteFace), style);
  }
  const sizePx = place.namePx > 15 ? 18 : Math.min(14, box.h - 3);
  // If the note does not fit in words, its icon replaces the power icon.
  const badge =
    note?.icon && !noteText ? { icon: note.icon, stroke: textColor(colors, note.tone) } : null;
  if (power && (badge || (hasControls && action))) {
    const stroke = badge?.stroke ?? (health === 'up' ? colors.faint : colors.failText);
    drawIcon(pen, badge?.icon ?? 'power', power.x, power.y, sizePx, stroke);
  }
  if (magnifier && hasControls && action) {
    const icon = isOpen ? (['close', LENS] as const) : (['open', `${LENS}M11 8v6`] as const);
    drawIcon(
      pen,
      icon,
      magnifier.x,
      magnifier.y,
      isOpen ? 18 : sizePx,
      isOpen ? colors.text : colors.faint,
    );
  }
}
