import type { DisplayItem, MeasureText, Rect } from '../../graphics/scene/drawing/display.ts';
import { Pen } from '../../graphics/scene/drawing/pen.ts';
import type { HitTarget } from '../../graphics/scene/drawing/picture.ts';
import type { LandingDisplayOptions } from '../../graphics/scene/landing/simple-moment.ts';
import { sceneColors } from '../../graphics/scene/theme/shades.ts';
import type { QuestionViewport } from '../../graphics/scene/world/question-room.ts';
import type { DrawMoment, Moment, WorldPicture } from './question.ts';

/** The parts of a picture, each made only when what it depends on has changed. */
interface Parts<Layout> {
  /** Where everything stands at this moment. */
  layout(moment: Moment, viewport: QuestionViewport): Layout;
  /** What stays as long as nothing moves to another place. */
  ground(pen: Pen, layout: Layout, viewport: QuestionViewport): void;
  /** What an event may change. */
  actors(pen: Pen, layout: Layout, moment: Moment, viewport: QuestionViewport): void;
  /** What moves with time. */
  front(pen: Pen, layout: Layout, moment: Moment, display: LandingDisplayOptions): void;
  hitTargets(layout: Layout, moment: Moment, viewport: QuestionViewport): readonly HitTarget[];
  places(layout: Layout, moment: Moment): Readonly<Record<string, Rect>>;
  /** For those who do not see it. */
  describe(moment: Moment, layout: Layout): string;
}

interface Made<Layout> extends Pick<WorldPicture, 'hitTargets' | 'description' | 'places'> {
  readonly moment: Moment;
  readonly viewport: QuestionViewport;
  readonly theme: LandingDisplayOptions['theme'];
  readonly layout: Layout;
  readonly ground: readonly DisplayItem[];
  readonly actors: readonly DisplayItem[];
}

/** Draws a picture in three layers, bottom first. */
export function layered<Layout>(measure: MeasureText, parts: Parts<Layout>): DrawMoment {
  let made: Made<Layout> | null = null;
  const make = (
    moment: Moment,
    viewport: QuestionViewport,
    display: LandingDisplayOptions,
  ): Made<Layout> => {
    const { theme } = display;
    const colors = sceneColors(theme);
    const layout = parts.layout(moment, viewport);
    const isSame = made?.viewport === viewport && made.theme === theme;
    const ground = new Pen(colors, measure);
    parts.ground(ground, layout, viewport);
    const actors = new Pen(colors, measure);
    parts.actors(actors, layout, moment, viewport);
    return {
      moment,
      viewport,
      theme,
      layout,
      // Most events leave it as it was, and what is the same object is not painted again.
      ground: made && isSame && areAlike(made.ground, ground.items) ? made.ground : ground.items,
      actors: actors.items,
      hitTargets: parts.hitTargets(layout, moment, viewport),
      places: parts.places(layout, moment),
      description: parts.describe(moment, layout),
    };
  };
  return (moment, viewport, display) => {
    const before = made;
    if (
      before?.moment !== moment ||
      before.viewport !== viewport ||
      before.theme !== display.theme
    ) {
      made = make(moment, viewport, display);
    }
    const now = made ?? make(moment, viewport, display);
    const colors = sceneColors(display.theme);
    const front = new Pen(colors, measure);
    parts.front(front, now.layout, moment, display);
    const { ground, actors, hitTargets, places, description } = now;
    const size = { width: viewport.widthPx, height: viewport.heightPx, background: colors.stage };
    return {
      scene: { ...size, ground, actors, front: front.items },
      dirty: { ground: ground !== before?.ground, actors: actors !== before?.actors, front: true },
      hitTargets,
      places,
      description: description ?? '',
    };
  };
}

/** What is the same object is not looked into. */
function areAlike(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || !a || !b) return false;
  const entries = Object.entries(a);
  const others = new Map(Object.entries(b));
  return (
    entries.length === others.size &&
    entries.every(([name, value]) => areAlike(value, others.get(name)))
  );
}
