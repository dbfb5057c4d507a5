/** Draws what storage nodes and instances share: the card, name, note and controls. */

import type {
  InstanceModel,
  MachineModel,
  Note,
  Wordings,
} from '../../../analysis/cluster/model.ts';
import type { PaintStyle } from '../drawing/display-list.ts';
import { center } from '../drawing/geometry.ts';
import { drawIcon, LENS_PATH } from '../drawing/icons.ts';
import { font, type Pen } from '../drawing/pen.ts';
import type { SceneColors } from '../theme/scene-colors.ts';
import type { MachinePlace } from './layout/types.ts';
import { DASH, textColor } from './marks.ts';

export const cardRadius = ({ box, kind }: Pick<MachinePlace, 'box' | 'kind'>): number =>
  Math.min(11, box.h / 4, kind === 'node' ? box.w / 10 : Infinity);

type CardState = Pick<MachineModel, 'health' | 'condition'>;

/** Each state has an edge of its own, so that color is not the only difference. */
function cardStyle(colors: SceneColors, { health, condition }: CardState): PaintStyle {
  if (condition === 'starting') return { stroke: colors.lineStrong, width: 2, dash: [2, 4] };
  if (condition === 'slow') return { fill: colors.cardSlow, stroke: colors.warnText, width: 3 };
  if (health === 'up') return {};
  // The cluster no longer needs a replaced node, so its failure recedes.
  if (condition === 'replaced')
    return { fill: colors.zone, stroke: colors.failStroke, width: 1, dash: DASH };
  const edge = { stroke: colors.failStroke, width: 2 };
  if (condition === 'destroyed') return { ...edge, fill: colors.cardDestroyed };
  return { ...edge, dash: DASH, ...(health === 'down' && { fill: colors.cardDown }) };
}

export function drawCard(
  pen: Pen,
  machine: CardState,
  place: Pick<MachinePlace, 'box' | 'kind' | 'isOpen'>,
  isHeavy: boolean,
): void {
  const { colors } = pen;
  const edge = isHeavy
    ? { stroke: colors.text, width: 2 }
    : { stroke: colors.lineStrong, width: 1.25 };
  const style = { fill: colors.card, ...edge, ...cardStyle(colors, machine) };
  // The small labels inside an opened machine need a plain ground.
  if (place.isOpen) style.fill = colors.card;
  pen.rect('plate', 'frame', place.box, cardRadius(place), style);
  if (machine.health !== 'down') return;
  // The fill of a destroyed or a replaced node says more than its hatching.
  const opacity = (colors.dark ? 0.3 : 0.17) * (machine.condition ? 0.4 : 1);
  pen.hatch('down', place.box, cardRadius(place), colors.fail, opacity, 7);
}

export const looksFailed = ({ health, condition }: MachineModel): boolean =>
  health !== 'up' && condition !== 'starting';

/** Returns the longest name that fits, in the largest type that it fits in. */
function fitName(pen: Pen, names: Wordings, { name, namePx }: MachinePlace) {
  // A role in small type says more than the bare ID that follows it.
  for (const text of names)
    for (const size of [namePx, 17, 14, text === names.at(-2) ? 12 : 14]) {
      const face = font(Math.min(namePx, size), 700);
      if (pen.widthOf(text, face) <= name.w) return { text, face };
    }
  return { text: names.at(-1) ?? '', face: font(12, 700) };
}

/** Returns the width drawn, which is 0 if no wording fits. */
function drawNote(pen: Pen, { wordings, tone }: Note, { box, note }: MachinePlace): number {
  if (!note) return 0;
  const face = font(box.h < 56 || note.w < 110 ? 12 : 13, tone === 'plain' ? 500 : 600);
  const style = { face, fill: textColor(pen.colors, tone), fitWidth: note.w };
  return pen.label('state', wordings, note.x, center(note).y, style);
}

/** Draws an alias below the title, or else adds it to the title's longer wordings. Returns those. */
function withAlias(pen: Pen, names: Wordings, alias: Wordings | undefined, place: MachinePlace) {
  if (!alias) return names;
  const line = place.alias;
  if (!line) return [...names.slice(0, -1).map((name) => `${name} (${alias.at(-1)})`), ...names];
  pen.label('alias', alias, line.x, center(line).y, { fitWidth: line.w });
  return names;
}

/** Returns the width of the note. */
export function drawLabels(
  pen: Pen,
  machine: MachineModel & Pick<InstanceModel, 'alias'>,
  names: Wordings,
  place: MachinePlace,
  hasControls: boolean,
): number {
  const { colors } = pen;
  const { note, action } = machine;
  const { box, name, power, magnifier, isOpen } = place;
  if (box.h < 11) return 0;
  const [fill, iconColor] = looksFailed(machine)
    ? [colors.failText, colors.failText]
    : [colors.text, colors.faint];
  const { text, face } = fitName(pen, withAlias(pen, names, machine.alias, place), place);
  pen.label('name', text, name.x, center(name).y, { face, fill });
  const notePx = note ? drawNote(pen, note, place) : 0;
  const sizePx = place.namePx > 15 ? 18 : Math.min(14, box.h - 3);
  const isLive = hasControls && action !== null;
  // If the note does not fit in words, its icon replaces the power icon.
  if (power && note?.icon && notePx === 0)
    drawIcon(pen, note.icon, power.x, power.y, sizePx, textColor(colors, note.tone));
  else if (power && isLive) drawIcon(pen, 'power', power.x, power.y, sizePx, iconColor);
  // The menu and a closed machine's magnifier are not on the canvas: their buttons show them when wanted.
  if (isLive && isOpen && magnifier)
    drawIcon(pen, ['close', LENS_PATH], magnifier.x, magnifier.y, 18, colors.text);
  return notePx;
}
