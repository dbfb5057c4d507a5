import { deriveClusterModel } from '../../analysis/cluster/cluster-model.ts';
import type { ClusterSource } from '../../analysis/cluster/options.ts';
import { clusterViewportIn } from '../../graphics/scene/cluster/viewport.ts';
import { canvasInWindow } from '../../graphics/scene/lesson-diagrams/window.testkit.ts';
import { estimateTextWidth } from '../../graphics/scene/measure.testkit.ts';
import { loadDetails } from './details/load-details.ts';
import { createScreenPicture } from './picture.ts';
import type { SandboxScreen } from './sandbox-screen.ts';

await loadDetails();

export const viewportInWindow = (widthPx: number, heightPx: number) =>
  clusterViewportIn(canvasInWindow(widthPx, heightPx));

/** An embed with all its controls. `e2e/sandbox/frame.slow.spec.ts` checks the real ones. */
export const viewportInEmbed = (widthPx: number, heightPx: number) =>
  widthPx >= 600
    ? viewportInWindow(widthPx, heightPx - 32)
    : clusterViewportIn({ widthPx, heightPx: heightPx / 2 });

const DESKTOP = viewportInWindow(1_536, 695);

/** Draws a screen, or a moment as the first screen shows it outside the stepper. */
export function pictureOf(shown: SandboxScreen | ClusterSource, viewport = DESKTOP) {
  const screen =
    'model' in shown
      ? shown
      : {
          moment: shown,
          model: deriveClusterModel(shown, { hide: ['recovery details'] }),
          steps: null,
        };
  const shownUs = screen.moment.view.timeUs;
  const display = { theme: 'light', shownUs, rateUs: 500, reducedMotion: true } as const;
  const picture = createScreenPicture(estimateTextWidth)(screen, viewport, display);
  const items = [...picture.scene.actors, ...picture.scene.front];
  const texts = items.filter((item) => item.kind === 'text');
  const text = (id: string): string => texts.find((item) => item.id === id)?.text ?? '';
  return { ...picture, model: screen.model, items, texts, text };
}
