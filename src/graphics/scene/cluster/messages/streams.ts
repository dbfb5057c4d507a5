/** Draws traffic that is too dense or too fast to follow as one stream on each route. */

import type { FlightView } from '../../../../sim/aurora/view/view.ts';
import type { Point } from '../../drawing/display-list.ts';
import { rect } from '../../drawing/geometry.ts';
import { glyphColors, MESSAGE_GLYPHS } from '../../drawing/glyphs.ts';
import type { Pen } from '../../drawing/pen.ts';
import type { Micros } from '../../drawing/view-types.ts';
import type { FrameDisplay } from '../display.ts';
import { drawArrowhead, drawChevron } from '../marks.ts';
import type { IsUncovered, RoutedFlight } from './flights.ts';

/** The shortest time on screen for which a reader can follow one message, in seconds. */
const MIN_HOP_SECONDS = 0.12;
const TYPICAL_HOP_US = 300;
const MAX_FOLLOWABLE_MESSAGES = 60;
/** Streams turn back into messages only with this margin, so that the two do not alternate. */
const HYSTERESIS = 1.5;
/** A stream lasts this long after its last message, in seconds of wall-clock time. */
const LINGER_SECONDS = 0.5;
const SPEED_PX_PER_SECOND = 150;
const SPACING_PX = 150;
const STREAMED_KINDS: readonly FlightView['kind'][] = [
  'redo',
  'ack',
  'stream',
  'page',
  'gossip-fill',
  'hydration',
  'query',
  'recovery-answer',
];

function drawMark(pen: Pen, name: string, kind: FlightView['kind'], { x, y }: Point, fill: string) {
  const { shape, color } = MESSAGE_GLYPHS[kind];
  if (shape === 'ring') pen.circle(name, 'flight', x, y, 4, { fill });
  else if (color === 'redo')
    drawChevron(pen, name, rect(x - 4.5, y - 5, 9, 10), { fill }, 'flight');
  else pen.rect(name, 'flight', rect(x - 3.5, y - 5, 7, 10), 0, { fill });
}

/** Remembers which routes have recently carried messages. */
export class Streams {
  #isOn = false;
  readonly #lastSeen = new Map<
    string,
    Pick<RoutedFlight, 'flight' | 'route'> & { readonly seenUs: Micros }
  >();
  #flights: readonly RoutedFlight[] = [];

  /** Returns true if the frame should show streams instead of single messages. */
  update(flights: readonly RoutedFlight[], isLoaded: boolean, display: FrameDisplay): boolean {
    const { shownUs, rateUs, isPlaying = false, reducedMotion } = display;
    this.#isOn = isPlaying && (reducedMotion || isLoaded || this.#isDense(flights, rateUs));
    if (!this.#isOn) this.#clear();
    else if (flights !== this.#flights) this.#remember(flights, shownUs);
    const lingerUs = rateUs * LINGER_SECONDS;
    for (const [key, { seenUs, flight }] of this.#lastSeen)
      if (shownUs < seenUs || shownUs > Math.max(seenUs + lingerUs, flight.dueUs))
        this.#lastSeen.delete(key);
    return this.#isOn;
  }

  #isDense(flights: readonly RoutedFlight[], rateUs: Micros): boolean {
    if (flights.length === 0) return this.#isOn;
    const margin = this.#isOn ? HYSTERESIS : 1;
    // The longest hop decides, because a client's short hop may be the only one for a moment.
    const hopUs = Math.max(
      ...flights.map(({ flight }) => flight.dueUs - flight.sentUs),
      TYPICAL_HOP_US,
    );
    return (
      flights.length * margin > MAX_FOLLOWABLE_MESSAGES || hopUs < rateUs * MIN_HOP_SECONDS * margin
    );
  }

  #remember(flights: readonly RoutedFlight[], seenUs: Micros): void {
    this.#flights = flights;
    for (const { flight, route } of flights) {
      const { kind, fromHost, toHost, lost } = flight;
      const key = `${kind}:${kind === 'query' ? '' : fromHost}-${toHost}`;
      if (lost === null && STREAMED_KINDS.includes(kind))
        this.#lastSeen.set(key, { flight, route, seenUs });
    }
  }

  #clear(): void {
    this.#lastSeen.clear();
    this.#flights = [];
  }

  /** Draws evenly spaced marks that drift along each route or, with reduced motion, an arrow. */
  draw(pen: Pen, { shownUs, rateUs, reducedMotion }: FrameDisplay, isUncovered: IsUncovered): void {
    const driftPx = (shownUs / rateUs) * SPEED_PX_PER_SECOND;
    for (const [key, { flight, route }] of this.#lastSeen) {
      const { color } = MESSAGE_GLYPHS[flight.kind];
      const { fill, stroke } = glyphColors(pen.colors, color);
      const drawArrow = (): void => {
        const tip = route.pointAt(0.66);
        if (isUncovered(tip)) drawArrowhead(pen, route.pointAt(0.62), tip, stroke, 2.5);
      };
      const drawMarks = (): void => {
        for (let px = driftPx % SPACING_PX, k = 0; px < route.length; px += SPACING_PX, k++) {
          const { x, y } = route.pointAt(px / route.length);
          if (!isUncovered({ x, y })) continue;
          drawMark(pen, `mark-${k}`, flight.kind, { x, y }, fill);
        }
      };
      pen.withOwner(`stream:${key}`, 1, reducedMotion ? drawArrow : drawMarks);
    }
  }
}
