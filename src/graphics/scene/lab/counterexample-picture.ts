import { cumsum } from 'd3-array';
import { path } from 'd3-path';
import type {
  Counterexample,
  CounterexampleStep,
} from '../../../analysis/lab/broken-rule/counterexample.ts';
import type { Point } from '../drawing/display-list.ts';
import { clamp, rect, rectAround } from '../drawing/geometry.ts';
import { hexagonPath } from '../drawing/hexagon.ts';
import { drawIcon } from '../drawing/icons.ts';
import { createSceneLayers } from '../drawing/layers.ts';
import type { Pen } from '../drawing/pen.ts';
import type { HitTarget, Picture, Viewport } from '../drawing/picture.ts';

export interface StepHitTarget extends HitTarget {
  readonly step: CounterexampleStep;
  /**
   * The run that a click opens: the one with the rule broken, or the one with the rule in place
   * (`whole`).
   */
  readonly run: 'broken' | 'whole';
}

const MARGIN_PX = 16;
/**
 * The horizontal space for an event that occurs in only one run, relative to the space for an act.
 * `FORK_WIDTH_RATIO` is the same ratio for the fork at which the runs diverge.
 */
const EVENT_WIDTH_RATIO = 0.4;
const FORK_WIDTH_RATIO = 0.7;
const PIN_HEIGHT_PX = 44;

interface PlacedStep {
  readonly step: CounterexampleStep;
  readonly x: number;
}

/** The horizontal line of one run, or of both runs before they diverge. */
interface Track {
  readonly run: StepHitTarget['run'];
  readonly y: number;
  /** The width available to one act. `r` is the radius of its marker. */
  readonly stepPx: number;
  readonly r: number;
  readonly widthPx: number;
}

/**
 * Builds a timeline that forks where the two runs diverge. The upper track is the run with the
 * protocol rule in place, and the lower track is the run with the rule broken.
 */
export function buildCounterexamplePicture(
  { lines, partedUs }: Counterexample,
  cursor: string | null,
  viewport: Viewport,
): Picture<StepHitTarget> {
  const { ground, actors: pen, scene } = createSceneLayers(viewport);
  const { widthPx, heightPx } = viewport;
  const { colors } = pen;
  const endR = clamp(Math.min(widthPx / 22, heightPx / 12), 16, 44);
  const endX = widthPx - MARGIN_PX - endR;
  const visibleSteps = lines.filter(
    ({ kind, side }) => kind === 'act' || (kind === 'event' && side !== 'both'),
  );
  const common = visibleSteps.filter(({ at, side }) => side === 'both' && at.timeUs < partedUs);
  const divergedSteps = visibleSteps.filter((step) => !common.includes(step));
  const widths = [
    ...common.map(() => 1),
    FORK_WIDTH_RATIO,
    ...divergedSteps.map(({ kind }) => (kind === 'act' ? 1 : EVENT_WIDTH_RATIO)),
  ];
  const ends = cumsum(widths);
  const stepPx = (endX - endR - MARGIN_PX) / (ends.at(-1) ?? 1);
  const middleOf = (i: number): number =>
    MARGIN_PX + ((ends[i] ?? 0) - (widths[i] ?? 0) / 2) * stepPx;
  const [fromX = 0, toX = 0] = [-0.5, 0.5].map(
    (by) => middleOf(common.length) + by * FORK_WIDTH_RATIO * stepPx,
  );
  const middle = heightPx / 2;
  const trackOffsetPx = Math.min(heightPx * 0.27, middle - 72);
  const sizes = { stepPx, widthPx, r: clamp(stepPx * 0.36, 6, 18) };
  ground.rect('ground', 'band', rect(0, 0, widthPx, heightPx), 0, { fill: colors.band });
  ground.lines('common', 'ruler', [0, middle, fromX, middle], {
    stroke: colors.text,
    width: 2.5,
  });
  const before = common.map((step, i) =>
    drawAct(pen, { step, x: middleOf(i) }, { ...sizes, run: 'broken', y: middle }, i),
  );
  const placedSteps = divergedSteps.map((step, i) => ({
    step,
    x: middleOf(common.length + 1 + i),
  }));
  const after = (['whole', 'broken'] as const).flatMap((run) => {
    const track = { ...sizes, run, y: middle + (run === 'whole' ? -trackOffsetPx : trackOffsetPx) };
    const branch = path();
    branch.moveTo(fromX, middle);
    branch.bezierCurveTo(toX, middle, fromX, track.y, toX, track.y);
    branch.lineTo(endX, track.y);
    const stroke = run === 'whole' ? colors.text : colors.failStroke;
    ground.path(run, 'ruler', branch.toString(), [0, 0, 1], { stroke, width: 2.5 });
    const end = lines.find(({ kind }) => kind === (run === 'broken' ? 'loss' : 'kept'));
    return [
      ...drawSteps(pen, placedSteps, track),
      ...(end ? [drawOutcome(pen, { step: end, x: endX }, track, endR)] : []),
    ];
  });
  const hitTargets = [...before, ...after].sort((a, b) => a.x - b.x || a.y - b.y);
  const focused = hitTargets.find(({ id }) => id === cursor);
  if (focused) pen.rect('cursor', 'frame', focused, 6, { stroke: colors.focus, width: 2 });
  return { scene, hitTargets };
}

/**
 * Draws the steps after the fork: the acts, which both runs share, and the events that occur only
 * in this track's run.
 */
function drawSteps(
  pen: Pen,
  placedSteps: readonly PlacedStep[],
  track: Track,
): readonly StepHitTarget[] {
  const acts = placedSteps.filter(({ step }) => step.kind === 'act');
  const trackSteps = placedSteps.filter(({ step }) => step.side === track.run);
  return [
    ...acts.map((placed, i) => drawAct(pen, placed, track, i)),
    ...trackSteps.map((placed, i) => drawPin(pen, placed, track, i === 0)),
  ];
}

function drawAct(
  pen: Pen,
  { step, x }: PlacedStep,
  { run, y, r, stepPx, widthPx }: Track,
  index: number,
): StepHitTarget {
  const { surface, failStroke, failText, redo, redoStroke, muted } = pen.colors;
  const target = stepHitTarget(step, { x, y }, run, r);
  pen.withOwner(target.id, 1, () => {
    if (step.isFault) {
      pen.circle('ring', 'mark', x, y, r, {
        fill: surface,
        stroke: failStroke,
        width: 1.75,
        dash: [4, 3],
      });
      drawIcon(pen, 'power', x, y, r, pen.colors.failText);
    } else {
      const box = rect(x - r * 0.6, y - r * 0.6, r * 1.2, r * 1.2);
      pen.rect('act', 'mark', box, 3, { fill: redo, stroke: redoStroke, width: 1.25 });
    }
    const isCrowded = stepPx < 84;
    const face = isCrowded ? 'caption' : 'name';
    const maxWidth = (isCrowded ? 2 : 1) * stepPx - 6;
    const flag = step.flag ?? '';
    const half = Math.min(maxWidth, pen.widthOf(flag, face)) / 2 + 2;
    const baseline = y + r + 20 + (isCrowded ? (index % 2) * 16 : 0);
    const style = {
      face,
      fill: step.isFault ? failText : muted,
      align: 'center',
      maxWidth,
    } as const;
    pen.text('flag', flag, clamp(x, half, widthPx - half), baseline, style);
  });
  return target;
}

/**
 * Draws an event as a pin. Only the first event of a run is labeled, because it is where the runs
 * start to differ.
 */
function drawPin(
  pen: Pen,
  { step, x }: PlacedStep,
  { run, y, widthPx }: Track,
  isFirst: boolean,
): StepHitTarget {
  const { surface, text, lineStrong } = pen.colors;
  const top = y - (isFirst ? PIN_HEIGHT_PX : PIN_HEIGHT_PX / 2);
  const target = stepHitTarget(step, { x, y: top }, run, 0);
  const isLeft = x > widthPx / 2;
  const maxWidth = (isLeft ? x : widthPx - x) - 14 - MARGIN_PX;
  const style = { face: 'name', fill: text, maxWidth, align: isLeft ? 'right' : 'left' } as const;
  pen.withOwner(target.id, 1, () => {
    pen.lines('pin', 'ruler', [x, y, x, top], { stroke: lineStrong, width: 1.25 });
    pen.circle('head', 'mark', x, top, isFirst ? 6 : 4, {
      fill: isFirst ? text : surface,
      stroke: text,
      width: 1.5,
    });
    if (isFirst) pen.text('says', step.says, x + (isLeft ? -14 : 14), top + 4.5, style);
  });
  return target;
}

function drawOutcome(
  pen: Pen,
  { step, x }: PlacedStep,
  { run, y }: Track,
  r: number,
): StepHitTarget {
  const { failStroke, failText, ackStroke, ackText, surface } = pen.colors;
  const isBroken = run === 'broken';
  const stroke = isBroken ? failStroke : ackStroke;
  const sign = isBroken ? [-1, -1, 1, 1, -1, 1, 1, -1] : [-1.1, 0, -0.3, 0.9, -0.3, 0.9, 1.2, -0.9];
  pen.path(`${run} end`, 'seal', hexagonPath(r), [x, y, 1], {
    fill: surface,
    stroke,
    width: 2.5,
    dash: isBroken ? [6, 4] : [],
  });
  const strokes = sign.map((by, k) => by * r * 0.3 + (k % 2 ? y : x));
  pen.lines(`${run} sign`, 'mark', strokes, { stroke, width: r / 8 });
  const style = {
    face: r < 30 ? 'name' : 'cardTitle',
    fill: isBroken ? failText : ackText,
    align: 'right',
  } as const;
  const name = isBroken ? 'rule broken' : 'rule in place';
  pen.text(`${run} name`, name, x + r, y + Math.max(r + 26, 70), style);
  return stepHitTarget(step, { x, y }, run, r);
}

function stepHitTarget(
  step: CounterexampleStep,
  { x, y }: Point,
  run: StepHitTarget['run'],
  r: number,
): StepHitTarget {
  const box = rectAround({ x, y }, 2 * Math.max(14, r + 4));
  const id = `${run} ${step.at.timeUs} ${step.says}`;
  return { id, name: step.says, entity: null, step, run, ...box };
}
