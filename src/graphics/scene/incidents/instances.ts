import type { ClusterView, InstanceView } from '../../../sim/aurora/view/view.ts';
import { isActiveWriter, isUp, nodeStatus } from '../../../status/components/nodes.ts';
import type { Rect } from '../drawing/display-list.ts';
import { center, overlaps, rect, right } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import {
  type DeploymentLayout,
  type DeploymentOptions,
  LABEL_LINE_PX,
} from './deployment-layout.ts';
import { FONTS } from './fonts.ts';

/** Returns an instance's role, or its status if it is not serving clients. */
export function instanceRole(instance: InstanceView): string {
  // To an operator, a partitioned old writer is simply unreachable, whatever it believes its role is.
  const status = nodeStatus(instance.isolated ? { ...instance, role: 'replica' } : instance);
  if (status.tone !== 'healthy') return status.label;
  return instance.role === 'writer' ? 'writer' : 'reader';
}

/** Longest first. */
const specTexts = ({ tier }: InstanceView, size: string | undefined): readonly string[] =>
  size === undefined
    ? ['']
    : [`tier ${tier} · ${size}`, `tier ${tier} · ${size.replace(/.*\./, '')}`];

interface CardLabels {
  readonly name: string;
  /** The ways to write the role, longest first. */
  readonly roles: readonly string[];
  readonly specs: readonly string[];
  readonly extra: string;
  readonly roleFill: string;
  readonly specFill: string;
}

/** Centers the labels of a narrow card. */
function drawStackedLabels(pen: Pen, box: Rect, labels: CardLabels): void {
  const { name, roles, specs, extra, roleFill, specFill } = labels;
  const { x, y } = center(box);
  const role = roles.at(-1) ?? '';
  const maxWidth = box.w - 14;
  const spec = pen.pickFittingText(specs, FONTS.tiny, maxWidth);
  const specLines = pen.widthOf(spec, FONTS.tiny) > maxWidth ? spec.split(' · ') : [spec];
  const nameWidth = pen.widthOf(`${name} `, FONTS.smallTitle);
  const roleWidth = pen.widthOf(role, FONTS.tinyStrong);
  const isRoleInline = nameWidth + roleWidth <= maxWidth;
  // A status that needs its own line takes the place of the tier and size.
  const lines = [...(isRoleInline ? specLines : [role]), extra].filter(Boolean);
  const firstY = y + 5 - (lines.length * LABEL_LINE_PX) / 2;
  const nameX = x - (nameWidth + (isRoleInline ? roleWidth : 0)) / 2;
  pen.text('name', name, nameX, firstY, { face: FONTS.smallTitle, fill: pen.colors.text });
  if (isRoleInline)
    pen.text('role', role, nameX + nameWidth, firstY, { face: FONTS.tinyStrong, fill: roleFill });
  lines.forEach((line, i) => {
    const style = { face: FONTS.tiny, fill: line === role ? roleFill : specFill, maxWidth };
    pen.text(`line-${i}`, line, x, firstY + (i + 1) * LABEL_LINE_PX, { ...style, align: 'center' });
  });
}

/** Draws the name of a wide card at its left, and the other labels beside it. */
function drawSideLabels(pen: Pen, box: Rect, labels: CardLabels): void {
  const { name, roles, specs, extra, roleFill, specFill } = labels;
  const { y } = center(box);
  const inset = box.w > 200 ? 26 : 14;
  const nameStyle = { face: FONTS.name, fill: pen.colors.text };
  const nameWidth = pen.text('name', name, box.x + inset, y + 7, nameStyle);
  const x = box.x + inset + Math.max(24, nameWidth) + inset / 2 + 2;
  const maxWidth = right(box) - x - 10;
  const lines = [pen.pickFittingText(specs, FONTS.small, maxWidth), extra].filter(Boolean);
  const firstY = y + 5 - lines.length * 9;
  pen.text('role', roles, x, firstY, { face: FONTS.strong, fill: roleFill, maxWidth });
  lines.forEach((line, i) => {
    const style = { face: FONTS.small, fill: specFill, maxWidth };
    pen.text(`line-${i}`, line, x, firstY + (i + 1) * 18, style);
  });
}

function drawCard(
  pen: Pen,
  instance: InstanceView,
  box: Rect,
  radius: number,
  accent: string | null,
) {
  const { colors } = pen;
  const [stroke, width] = isActiveWriter(instance) ? [colors.text, 2.5] : [colors.lineStrong, 1.25];
  pen.rect('card', 'frame', box, radius, {
    fill: colors.card,
    stroke: accent ?? stroke,
    width: accent ? Math.max(1.75, width) : width,
    dash: isUp(instance) ? [] : [5, 4],
  });
  if (instance.state === 'down') pen.hatch('down', box, radius, colors.fail, 0.16);
}

/** Returns the color that marks an instance in trouble, or null if it has none. */
function troubleColor({ colors }: Pen, view: ClusterView, instance: InstanceView): string | null {
  const { tone } = nodeStatus(instance);
  const hasErrors = view.application?.connections.some(
    (each) => each.instance === instance.id && each.state === 'failing',
  );
  if (tone === 'fail' || hasErrors) return colors.failText;
  return tone === 'warn' ? colors.warnText : null;
}

function roleTexts(instance: InstanceView, isBrief = false): readonly string[] {
  const role = instanceRole(instance);
  const isOldWriter = instance.id === 'W' && role === 'reader';
  return isOldWriter && !isBrief ? ['reader (old writer)', role] : [role];
}

/**
 * Marks the instance that is first in line for promotion: with an arrow from the writer if the two
 * are neighbors, and otherwise with a label above it.
 */
function drawFirstInLine(
  pen: Pen,
  writer: Rect | undefined,
  target: Rect,
  all: readonly Rect[],
  color: string,
) {
  const label = 'first in line';
  const style = { face: FONTS.smallStrong, fill: color, align: 'center' } as const;
  const stroke = { stroke: color, width: 2 };
  const { x, y } = center(target);
  if (writer && writer.y === target.y) {
    const direction = Math.sign(target.x - writer.x);
    const fromX = center(writer).x + direction * (writer.w / 2 + 10);
    const toX = x - direction * (target.w / 2 + 10);
    const path = rect(Math.min(fromX, toX), y, Math.abs(toX - fromX), 1);
    if (path.w > 96 && !all.some((box) => overlaps(box, path))) {
      const headX = toX - direction * 8;
      const head = [headX, y - 7, toX, y, headX, y + 7, toX, y];
      pen.lines('arrow', 'edge', [fromX, y, toX, y, ...head], stroke);
      pen.text('first-in-line', label, center(path).x, y - 10, style);
      return;
    }
  }
  pen.poly('arrow', 'edge', [x - 5, target.y - 6, x, target.y - 1, x + 5, target.y - 6], stroke);
  pen.text('first-in-line', label, x, target.y - 10, style);
}

export function drawInstances(
  pen: Pen,
  view: ClusterView,
  layout: DeploymentLayout,
  { firstInLine, isFirstInLineSafe, extraLabels, isBrief, sizeLabelOf }: DeploymentOptions,
): void {
  const { colors } = pen;
  const sizes = new Set(view.instances.map(({ size }) => size));
  const showsSpecs = !isBrief || sizes.size > 1;
  const [drawLabels, radius] = layout.hasStackedLabels
    ? [drawStackedLabels, 20]
    : [drawSideLabels, 28];
  const arrowColor = isFirstInLineSafe ? colors.muted : colors.warnText;
  const draw = (instance: InstanceView, box: Rect): void => {
    const trouble = troubleColor(pen, view, instance);
    const highlight = instance.id === firstInLine ? arrowColor : null;
    drawCard(pen, instance, box, Math.min(radius, box.h / 2), trouble ?? highlight);
    drawLabels(pen, box, {
      name: instance.id,
      roles: roleTexts(instance, isBrief),
      specs: showsSpecs ? specTexts(instance, sizeLabelOf?.(instance.id) ?? instance.size) : [],
      extra: extraLabels?.[instance.id] ?? '',
      roleFill: trouble ?? colors.text,
      specFill: highlight ?? colors.muted,
    });
  };
  for (const instance of view.instances) {
    const box = layout.instances[instance.id];
    if (box) pen.withOwner(instance.id, 1, () => draw(instance, box));
  }
  const target = layout.instances[firstInLine ?? ''];
  const writer = layout.instances[view.instances.find(isActiveWriter)?.id ?? ''];
  if (target) drawFirstInLine(pen, writer, target, Object.values(layout.instances), arrowColor);
}
