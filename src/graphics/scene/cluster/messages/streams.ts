/** Draws traffic that is too dense or too fast to follow as one stream on each route. */
import type { FlightView } from '../../../../sim/aurora/view/view.ts';
import { rect } from '../../drawing/geometry.ts';
import { glyphColors, MESSAGE_GLYPHS } from '../../drawing/glyphs.ts';
import type { Pen } from '../../drawing/pen.ts';
import { pointOnRoute } from '../../drawing/route.ts';
import type { Micros } from '../../drawing/view-types.ts';
import type { FrameDisplay } from '../display.ts';
import { drawArrowhead } from '../marks.ts';
import type { RoutedFlight } from './flights.ts';

/** The shortest time on screen for which a reader can follow one message, in seconds. */
const MIN_HOP_SECONDS = 0.12;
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

/** Remembers which routes have recently carried messages. */
export class Streams {
  #isOn = false;
  readonly #lastSeen = new Map<string, RoutedFlight & { readonly seenUs: Micros }>();
  #flights: readonly RoutedFlight[] = [];

  /** Returns true if the frame should show streams instead of single messages. */
  update(
    flights: readonly RoutedFlight[],
    isLoaded: boolean,
    { shownUs, rateUs, isPlaying, reducedMotion }: FrameDisplay,
  ): boolean {
    const margin = this.#isOn ? HYSTERESIS : 1;
    const hopUs =
      flights.reduce((sum, { flight }) => sum + flight.dueUs - flight.sentUs, 0) / flights.length;
    const isDense =
      flights.length * margin > MAX_FOLLOWABLE_MESSAGES ||
      hopUs < rateUs * MIN_HOP_SECONDS * margin;
    this.#isOn =
      isPlaying === true &&
      (reducedMotion || isLoaded || (flights.length > 0 ? isDense : this.#isOn));
    if (!this.#isOn) this.#lastSeen.clear();
    else if (flights !== this.#flights)
      for (const routed of flights) {
        const { kind, fromHost, toHost, lost } = routed.flight;
        if (lost === null && STREAMED_KINDS.includes(kind))
          this.#lastSeen.set(`${kind}:${kind === 'query' ? '' : fromHost}-${toHost}`, {
            ...routed,
            seenUs: shownUs,
          });
      }
    this.#flights = flights;
    for (const [key, { seenUs }] of this.#lastSeen)
      if (shownUs < seenUs || shownUs - seenUs > rateUs * LINGER_SECONDS)
        this.#lastSeen.delete(key);
    return this.#isOn;
  }

  /** Forgets the routes, which belong to a layout. */
  clear(): void {
    this.#lastSeen.clear();
  }

  /** Draws evenly spaced marks that drift along each route or, with reduced motion, an arrow. */
  draw(pen: Pen, { shownUs, rateUs, reducedMotion }: FrameDisplay): void {
    const driftPx = (shownUs / rateUs) * SPEED_PX_PER_SECOND;
    for (const [key, { flight, route }] of this.#lastSeen) {
      const { shape, color } = MESSAGE_GLYPHS[flight.kind];
      const { fill, stroke } = glyphColors(pen.colors, color);
      pen.withOwner(`stream:${key}`, 1, () => {
        if (reducedMotion)
          return drawArrowhead(
            pen,
            pointOnRoute(route, 0.62),
            pointOnRoute(route, 0.66),
            stroke,
            2.5,
          );
        for (let px = driftPx % SPACING_PX, k = 0; px < route.length; px += SPACING_PX, k++) {
          const { x, y } = pointOnRoute(route, px / route.length);
          if (shape === 'ring') pen.circle(`mark-${k}`, 'flight', x, y, 4, { fill });
          else pen.rect(`mark-${k}`, 'flight', rect(x - 3.5, y - 5, 7, 10), 0, { fill });
        }
      });
    }
  }
}
