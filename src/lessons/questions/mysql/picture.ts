import type { MeasureText, StrokeStyle } from '../../../graphics/scene/drawing/display.ts';
import { drawGlyph } from '../../../graphics/scene/drawing/glyphs.ts';
import type { Pen } from '../../../graphics/scene/drawing/pen.ts';
import { createCanvasFont } from '../../../graphics/scene/theme/fonts.ts';
import {
  drawGroupHexagon,
  type Hexagon,
  hexagonRect,
  type SegmentSector,
} from '../../../graphics/scene/world/copies.ts';
import type { QuestionViewport } from '../../../graphics/scene/world/question-room.ts';
import { layered } from '../layered.ts';
import type { DrawMoment, Moment } from '../question.ts';
import { arcPointsUpTo, type Clock, clockIn, pointAt, type Swing } from './clock.ts';
import { type Race, raceAt, type Step } from './race.ts';

interface Stand {
  readonly clock: Clock;
  /** Null before anybody writes. */
  readonly race: Race | null;
  /** When the clock began. */
  readonly beganUs: number;
}

/** Before anybody writes, all steps are drawn alike: nobody knows how long they take. */
const BEFORE_US = 7_500;
const STEPS = 12;
/** A race that is longer has fewer marks. */
const LONG_US = 15_000;
/** Four of six answers are enough. */
const ENOUGH = 4;

const NAMES: Readonly<Record<Step['step'], string>> = {
  volume: 'disk',
  mirror: 'mirror',
  'to standby': 'standby',
  'standby volume': 'disk',
  'standby mirror': 'mirror',
  ack: 'ack',
};

/** How a way looks. */
interface ArcStyle {
  readonly stroke: StrokeStyle;
  /** What it encloses when it is over. */
  readonly area?: { readonly fill: string; readonly alpha: number };
  /** It is an answer all the way. */
  readonly isAck?: boolean;
}

function standOf(moment: Moment, viewport: QuestionViewport): Stand {
  const begun = raceAt(moment);
  if (!begun) return { clock: clockIn(viewport, BEFORE_US), race: null, beganUs: 0 };
  const { race, beganUs } = begun;
  const trips = race.aurora.trips.map(({ backUs }) => backUs);
  return { clock: clockIn(viewport, Math.max(race.mysql.waitedUs, ...trips)), race, beganUs };
}

/** The line of time, with its milliseconds once somebody writes. */
function drawClock(
  pen: Pen,
  { clock, race }: Stand,
  { widthPx, heightPx }: QuestionViewport,
): void {
  const { colors } = pen;
  const { axisY: y, lengthUs, lettersPx } = clock;
  pen.rect('band', 'band', { x: 0, y: 0, w: widthPx, h: heightPx }, 0, { fill: colors.band });
  pen.lines('clock', 'ruler', [0, y, widthPx, y], { stroke: colors.text, width: 2 });
  if (!race) return;
  const stepUs = lengthUs > LONG_US ? 10_000 : 1_000;
  const count = Math.floor(lengthUs / stepUs);
  const xs = Array.from({ length: count }, (_, i) => clock.xAt((i + 1) * stepUs));
  const ticks = xs.flatMap((x) => [x, y, x, y - 7]);
  pen.lines('ticks', 'ruler', ticks, { stroke: colors.text, width: 1.75 });
  // One of them says what they are: past the ways above.
  const named = Math.max(1, Math.round(count * 0.66));
  const face = createCanvasFont('ui', Math.max(13, lettersPx - 2), 500);
  const how = { face, fill: colors.muted, align: 'center' } as const;
  pen.text('time', `${(named * stepUs) / 1_000} ms`, xs[named - 1] ?? 0, y - 14, how);
}

/** A way as far as it has been gone, and who is on it. */
function drawArc(pen: Pen, clock: Clock, swing: Swing, nowUs: number, style: ArcStyle): void {
  const points = arcPointsUpTo(clock, swing, nowUs);
  const isOver = nowUs >= swing.toUs;
  if (isOver && style.area) {
    const { fill, alpha } = style.area;
    pen.withOwner(`${pen.owner}.area`, alpha, () => pen.poly('area', 'light', points, { fill }));
  }
  pen.poly('way', 'edge', points, style.stroke);
  if (isOver) return;
  const { x, y } = pointAt(clock, swing, nowUs);
  const isAck = swing.side === 'up' ? nowUs > swing.toUs / 2 : style.isAck === true;
  drawGlyph(pen, isAck ? 'ack' : 'redo', x, y, { scale: 1.5 });
}

/** The six ways of Aurora; what came after the fourth answer made no difference. */
function drawTrips(pen: Pen, { clock, race }: Stand, nowUs: number): void {
  const { colors } = pen;
  for (const [i, { host, backUs }] of (race?.aurora.trips ?? []).entries()) {
    const decides = i === ENOUGH - 1;
    const style: ArcStyle = {
      stroke:
        i < ENOUGH
          ? { stroke: colors.ackStroke, width: decides ? 4 : 1.75 }
          : { stroke: colors.lineStrong, width: 1.5, dash: [3, 6] },
      ...(decides ? { area: { fill: colors.ack, alpha: 0.12 } } : {}),
    };
    const swing: Swing = { fromUs: 0, toUs: backUs, side: 'up' };
    pen.withOwner(host, 1, () => drawArc(pen, clock, swing, nowUs, style));
  }
}

/** The chain of MySQL: each step begins where the one before has ended. */
function drawSteps(pen: Pen, { clock, race }: Stand, nowUs: number): void {
  const { colors } = pen;
  for (const { block, step, fromUs, toUs } of race?.mysql.steps ?? []) {
    if (nowUs <= fromUs) break;
    const isAck = step === 'ack';
    const style: ArcStyle = {
      stroke: { stroke: colors.redoStroke, width: clock.narrow ? 2 : 2.75 },
      ...(isAck ? { isAck } : { area: { fill: colors.redo, alpha: 0.16 } }),
    };
    const swing: Swing = { fromUs, toUs, side: 'down' };
    pen.withOwner(`${block} ${step}`, 1, () => {
      drawArc(pen, clock, swing, nowUs, style);
      if (block === 'redo') drawName(pen, clock, swing, NAMES[step]);
    });
  }
}

/** What both logs need is said once: on phones in a line, for ways are too short there. */
function drawAgain(pen: Pen, clock: Clock, fromUs: number, toUs: number): void {
  const { colors } = pen;
  const { axisY, deepPx, lettersPx, narrow, startX } = clock;
  const y = axisY + deepPx + lettersPx * 1.3;
  const face = createCanvasFont('ui', lettersPx, 600);
  if (narrow) {
    const names = '6 hops for the redo log, 6 for the binlog';
    pen.text('names', names, startX, y, {
      face: createCanvasFont('ui', 13, 500),
      fill: colors.redoText,
    });
    return;
  }
  const [left, right] = [clock.xAt(fromUs) + 6, clock.xAt(toUs) - 6];
  const middle = (left + right) / 2;
  const how = { face, fill: colors.redoText, align: 'center' } as const;
  const half = pen.text('again', 'binlog', middle, y + lettersPx * 0.35, how) / 2 + 10;
  const ends = [left, y - 6, left, y, left, y, middle - half, y];
  const others = [middle + half, y, right, y, right, y, right, y - 6];
  pen.lines('both', 'edge', [...ends, ...others], { stroke: colors.redoStroke, width: 1.25 });
}

/** The name of a step, where its way has room for it; all of them are said once. */
function drawName(pen: Pen, clock: Clock, { fromUs, toUs }: Swing, name: string): void {
  const [left, right] = [clock.xAt(fromUs), clock.xAt(toUs)];
  const face = createCanvasFont('ui', Math.max(13, clock.lettersPx - 2), 600);
  if (clock.narrow || pen.measure(name, face.font) + 6 > right - left) return;
  const y = clock.axisY + clock.lettersPx * 1.4;
  pen.text('name', name, (left + right) / 2, y, {
    face,
    fill: pen.colors.redoText,
    align: 'center',
  });
}

/** What has to be asked, before anybody knows how long that takes. */
function drawAhead(pen: Pen, { clock }: Stand): void {
  const { colors } = pen;
  const each = BEFORE_US / STEPS;
  const dash = [2, 6];
  for (let i = 0; i < 6; i++) {
    const swing: Swing = { fromUs: 0, toUs: each * (0.8 + i * 0.24), side: 'up' };
    pen.poly(`trip-${i}`, 'edge', arcPointsUpTo(clock, swing, BEFORE_US), {
      stroke: colors.ackStroke,
      width: 1.75,
      dash,
    });
  }
  const names = Object.values(NAMES);
  for (let i = 0; i < STEPS; i++) {
    const swing: Swing = { fromUs: each * i, toUs: each * (i + 1), side: 'down' };
    pen.withOwner(`step-${i}`, 1, () => {
      pen.poly('way', 'edge', arcPointsUpTo(clock, swing, BEFORE_US), {
        stroke: colors.redoStroke,
        width: 1.75,
        dash,
      });
      drawName(pen, clock, swing, names[i] ?? '');
    });
  }
  drawAgain(pen, clock, BEFORE_US / 2, BEFORE_US);
}

/** Whose time it is, and how long it has been running, or took. */
function drawFigure(
  pen: Pen,
  clock: Clock,
  name: 'Aurora' | 'MySQL',
  us: number | null,
  isOver: boolean,
): void {
  const { colors } = pen;
  const { endX, figuresPx, lettersPx } = clock;
  const y = name === 'Aurora' ? clock.auroraY : clock.mysqlY;
  const over = name === 'Aurora' ? colors.ackText : colors.redoText;
  const text = us === null ? '' : `${(us / 1_000).toFixed(1)} ms`;
  const took = pen.text(name, text, endX, y, {
    face: createCanvasFont('ui', figuresPx, 700),
    fill: isOver ? over : colors.muted,
    align: 'right',
  });
  pen.text(`${name}.name`, name, endX - took - (took > 0 ? lettersPx * 1.2 : 0), y, {
    face: createCanvasFont('ui', lettersPx + 3, 600),
    fill: colors.muted,
    align: 'right',
  });
}

/** The four copies that had answered when Aurora did. */
function drawSeal(pen: Pen, stand: Stand, { group }: Moment, nowUs: number): void {
  const { race } = stand;
  if (!race || nowUs < race.aurora.waitedUs) return;
  const first = race.aurora.trips.slice(0, ENOUGH).map(({ host }) => host);
  const sectors = group.segments
    .slice(0, 6)
    .map(
      ({ slot, host }): SegmentSector => ({
        slot,
        host,
        appearance: first.includes(host) ? 'safe' : 'waits',
      }),
    );
  drawGroupHexagon(pen, sealOf(stand), sectors, { value: '', hasQuorum: true });
}

/** It stands on the clock where the fourth answer came. */
const sealOf = ({ clock, race }: Stand): Hexagon => ({
  x: clock.xAt(race?.aurora.waitedUs ?? 0),
  y: clock.axisY - clock.markR - 2,
  r: clock.markR,
});

function described(moment: Moment): string {
  const race = raceAt(moment)?.race;
  if (!race)
    return 'One timeline for both. Aurora writes to six storage nodes in parallel. Mirrored MySQL writes to one disk after another.';
  const { aurora, mysql } = race;
  const ms = (us: number): string => `${(us / 1_000).toFixed(1)} ms`;
  return `The same write on one timeline. Aurora makes six parallel round trips and gets its fourth ack after ${ms(aurora.waitedUs)}. MySQL makes ${mysql.steps.length} sequential hops, which take ${ms(mysql.waitedUs)}.`;
}

/** One clock, two ways: side by side above it, one after another below. */
export const mysqlPicture = (measure: MeasureText): DrawMoment =>
  layered<Stand>(measure, {
    layout: standOf,
    ground: drawClock,
    actors: () => {},
    front: (pen, stand, moment, { shownUs }) => {
      const { clock, race } = stand;
      if (!race) {
        drawAhead(pen, stand);
        drawFigure(pen, clock, 'Aurora', null, false);
        drawFigure(pen, clock, 'MySQL', null, false);
        return;
      }
      const nowUs = Math.max(0, shownUs - stand.beganUs);
      drawSteps(pen, stand, nowUs);
      const second = race.mysql.steps.find(({ block }) => block === 'binlog');
      if (second && nowUs > second.fromUs) {
        drawAgain(pen, clock, second.fromUs, Math.min(nowUs, race.mysql.waitedUs));
      }
      drawTrips(pen, stand, nowUs);
      drawSeal(pen, stand, moment, nowUs);
      for (const [name, { waitedUs }] of [
        ['Aurora', race.aurora],
        ['MySQL', race.mysql],
      ] as const) {
        drawFigure(pen, clock, name, Math.min(nowUs, waitedUs), nowUs >= waitedUs);
      }
    },
    places: (stand) => ({ group: hexagonRect(sealOf(stand)) }),
    hitTargets: () => [],
    describe: described,
  });
