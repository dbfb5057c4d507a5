/** Labels the step that a storage node is taking, out of the eight in SIGMOD'17 Figure 4. */
import type { NodeInterior } from '../../../../analysis/cluster/interior-model.ts';
import type { LogModel } from '../../../../analysis/cluster/model.ts';
import type { Point } from '../../drawing/display-list.ts';
import { center, rect } from '../../drawing/geometry.ts';
import { font, type Pen } from '../../drawing/pen.ts';
import type { FrameDisplay } from '../display.ts';
import { drawRecordMark, isDurableIn, textColor } from '../marks.ts';
import type { NodeDrawing, NodeLayout } from './node-layout.ts';
import { drawPulse, progressSince, STRONG_FONT } from './parts.ts';

/** The last wording of each step is its short name. */
const STEPS = [
  { wordings: ['queue'], tone: 'plain' },
  { wordings: ['write to disk, then ack', 'write, ack', 'write'], tone: 'ack' },
  { wordings: ['sort by page', 'sort'], tone: 'plain' },
  { wordings: ['gossip with peers', 'gossip'], tone: 'gossip' },
  { wordings: ['coalesce'], tone: 'page' },
  { wordings: ['back up to S3', 'backup'], tone: 'plain' },
  { wordings: ['collect garbage', 'collect'], tone: 'plain' },
  { wordings: ['scrub'], tone: 'plain' },
] as const;

const BADGE_RADIUS_PX = 9;
const DOT_RADIUS_PX = 4;

export function stepColor({ colors }: Pen, step: number): string {
  const tone = STEPS[step - 1]?.tone ?? 'plain';
  return tone === 'plain' ? colors.text : textColor(colors, tone);
}

/** A tail segment has no pages to coalesce or to scrub. */
const hasStep = ({ segment }: NodeInterior, step: number): boolean =>
  segment !== null && !(segment.isTail && (step === 5 || step === 8));

function drawBadge(pen: Pen, { x, y }: Point, step: number, isLit: boolean): void {
  const { card, muted, lineStrong } = pen.colors;
  const stroke = isLit ? stepColor(pen, step) : lineStrong;
  pen.circle(`step-${step}`, 'state', x, y, BADGE_RADIUS_PX, {
    fill: isLit ? stroke : card,
    stroke,
  });
  const face = font(12, 700);
  const style = { face, fill: isLit ? card : muted, align: 'center' } as const;
  pen.label(`step-${step}-number`, `${step}`, x, y, style);
}

/** A lesson's steps have the paper's numbers, and are labeled before they run. */
export function drawSteps({ pen, labels, node, steps, isCrowded }: NodeDrawing): void {
  const { labeledSteps, litSteps } = node;
  const r = labeledSteps ? BADGE_RADIUS_PX : DOT_RADIUS_PX;
  const isShown = (step: number): boolean =>
    labeledSteps ? labeledSteps[0] <= step && step <= labeledSteps[1] : litSteps.includes(step);
  const shown = steps
    .map((at, k) => ({ ...at, step: k + 1 }))
    .filter(({ step }) => hasStep(node, step) && isShown(step));
  for (const { x, y, step } of shown) {
    if (labeledSteps) drawBadge(pen, { x, y }, step, litSteps.includes(step));
    else pen.circle(`step-${step}`, 'state', x, y, r, { fill: stepColor(pen, step) });
    labels.reserve(rect(x - r, y - r + 1, 2 * r, 2 * r - 2));
  }
  const firstWording = isCrowded && shown.length > 2 ? -1 : 0;
  for (const { x, y, side, step } of shown)
    labels.put(STEPS[step - 1]?.wordings.slice(firstWording) ?? [], x + side * (r + 5), y, {
      face: STRONG_FONT,
      fill: stepColor(pen, step),
      align: side < 0 ? 'right' : 'left',
    });
}

/** Rings the step that has just run. Records that have just been written drop from memory to disk. */
export function drawStepMotion(
  pen: Pen,
  display: FrameDisplay,
  node: NodeInterior,
  layout: NodeLayout,
  log: LogModel,
): void {
  const { lastRun } = node;
  const t = lastRun && progressSince(lastRun.atUs, display);
  if (!lastRun || t === null) return;
  const { steps, lsns } = lastRun;
  const [step = 0] = steps;
  const at = layout.steps[step - 1];
  if (at && hasStep(node, step)) drawPulse(pen, 'step-pulse', at, t, stepColor(pen, step));
  if (step !== 2 || !lsns) return;
  const { xs, memory, logY, markH } = layout;
  const y = logY + (center(memory).y - logY) * (1 - t) ** 3;
  pen.withOwner(pen.owner, 1 - t, () =>
    log.columns.forEach(({ lsn }, k) => {
      const x = xs[k];
      if (x == null || lsn < lsns.first || lsn > lsns.last) return;
      const mark = isDurableIn(log, lsn) ? 'durable' : 'pending';
      drawRecordMark(pen, `written-${k}`, mark, rect(x, y, markH / 2, markH));
    }),
  );
}
