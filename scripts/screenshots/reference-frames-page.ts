/**
 * The browser side of `reference-frames.ts`: draws one fixture at a time with the real canvas
 * painter.
 */
import { createCanvasSurface } from '../../src/graphics/render/surface.ts';
import {
  createClusterSceneBuilder,
  renderClusterScene,
} from '../../src/graphics/scene/columns/cluster-scene.ts';
import type { Scene } from '../../src/graphics/scene/drawing/display-list.ts';
import { idleClusterView, makeFlightView } from '../../src/graphics/scene/fixtures.testkit.ts';
import { layoutCluster, layoutTopologyOf } from '../../src/graphics/scene/layout/layout.ts';
import { referenceFrames } from '../../src/graphics/scene/reference-frames.testkit.ts';
import type { Theme } from '../../src/graphics/scene/theme/palettes.ts';

const ALL_LAYERS = { ground: true, actors: true, front: true };

interface DrawRequest {
  readonly frameName: string;
  readonly theme: Theme;
  readonly widthPx: number;
  readonly heightPx: number;
}

declare global {
  interface Window {
    draw(request: DrawRequest): Promise<Scene>;
    time(flights: number, events: boolean): Promise<readonly [build: number, paint: number]>;
  }
}

function mountSurface(widthPx: number, heightPx: number) {
  document.body.replaceChildren();
  const box = document.createElement('div');
  Object.assign(box.style, {
    position: 'relative',
    width: `${widthPx}px`,
    height: `${heightPx}px`,
  });
  document.body.append(box);
  const surface = createCanvasSurface(box);
  surface.resize(widthPx, heightPx);
  return surface;
}

window.draw = async ({ frameName, theme, widthPx, heightPx }) => {
  const frame = referenceFrames().find(({ name }) => name === frameName);
  if (!frame) throw new Error(`Unknown reference frame: ${frameName}.`);
  const weights = ['400', '500', '650', '700'].map((w) => `${w} 14px "Inter Variable"`);
  await Promise.all(
    [...weights, '500 12px "JetBrains Mono Variable"'].map((f) => document.fonts.load(f, 'A→×…–')),
  );
  const surface = mountSurface(widthPx, heightPx);
  const layout = layoutCluster(
    layoutTopologyOf(frame.view),
    { widthPx, heightPx },
    { coarsePointer: widthPx < 560, focusGroup: 0 },
  );
  const scene = renderClusterScene(
    frame.view,
    frame.shownUs,
    layout,
    { ...frame.options, theme },
    surface.measure,
  );
  surface.paint(scene, ALL_LAYERS);
  return scene;
};

/**
 * Returns the median time per frame, in milliseconds, to build and to paint a scene with `flights`
 * messages in flight. If `events` is true, each frame gets a new view object, as it would after a
 * simulation event.
 */
window.time = async (flights, events) => {
  const surface = mountSurface(792, 640);
  const base = idleClusterView();
  const view = {
    ...base,
    flights: Array.from({ length: flights }, (_, k) => {
      const segments = base.groups.flatMap((group) => group.segments);
      const to = segments[k % segments.length]!;
      return makeFlightView({
        id: k,
        kind: k % 3 === 0 ? 'ack' : 'redo',
        ...(k % 3 === 0
          ? { from: to.id, to: 'W', fromHost: to.host }
          : { from: 'W', to: to.id, toHost: to.host }),
        sentUs: 12_000 + ((k * 37) % 800),
        dueUs: 12_900 + ((k * 53) % 800),
      });
    }),
  };
  const layout = layoutCluster(
    layoutTopologyOf(view),
    { widthPx: 792, heightPx: 640 },
    { coarsePointer: false, focusGroup: 0 },
  );
  const options = {
    ...referenceFrames()[0]!.options,
    lod: flights > 60 ? (1 as const) : (0 as const),
  };
  const builder = createClusterSceneBuilder(surface.measure);
  const buildMs: number[] = [];
  const paintMs: number[] = [];
  for (let k = 0; k < 240; k++) {
    await new Promise(requestAnimationFrame);
    const start = performance.now();
    const frameView = events ? { ...view } : view;
    const { scene, dirty } = builder.frame(frameView, 12_850 + k, layout, options);
    const middle = performance.now();
    surface.paint(scene, dirty);
    paintMs.push(performance.now() - middle);
    buildMs.push(middle - start);
  }
  const median = (list: number[]): number => list.slice(20).sort((a, b) => a - b)[110] ?? 0;
  return [median(buildMs), median(paintMs)];
};
