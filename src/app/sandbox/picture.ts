import { createMemo } from '../../base/memoize.ts';
import type {
  ClusterPicture,
  ClusterRenderer,
} from '../../graphics/scene/cluster/cluster-picture.ts';
import type {
  ClusterDisplay,
  ClusterTarget,
  ClusterViewport,
} from '../../graphics/scene/cluster/display.ts';
import { createRenderer } from '../../graphics/scene/cluster/painter.ts';
import type { MeasureText } from '../../graphics/scene/drawing/display-list.ts';
import { loadedDetails } from './details/load-details.ts';
import type { SandboxScreen } from './sandbox-screen.ts';

export function createScreenPicture(measure: MeasureText) {
  const renderOutside = createRenderer(measure, null);
  let renderAll: ClusterRenderer | undefined;
  const targetsMemo = createMemo<readonly ClusterTarget[]>();
  return (
    { model, steps }: Pick<SandboxScreen, 'model' | 'steps'>,
    viewport: ClusterViewport,
    display: ClusterDisplay,
  ): ClusterPicture => {
    const details = loadedDetails();
    renderAll ??= details?.createClusterRenderer(measure);
    const picture = (renderAll ?? renderOutside)(model, viewport, display);
    const hitTargets = targetsMemo([picture.hitTargets], () => [
      ...picture.hitTargets,
      ...(steps && details ? details.recordTargets(model, picture) : []),
    ]);
    return { ...picture, hitTargets };
  };
}
