import type { ImportedCluster } from '../../analysis/operations/drill/cluster.ts';
import { createClusterRun } from '../../analysis/operations/drill/drills.ts';
import { firstInLine, listFindings } from '../../analysis/operations/drill/findings.ts';
import { createElement } from '../../graphics/host/dom.ts';
import { PictureHost } from '../../graphics/host/picture-host.ts';
import {
  type DeploymentOptions,
  layoutDeployment,
} from '../../graphics/scene/deployment/deployment-layout.ts';
import {
  describeDeployment,
  drawDeployment,
} from '../../graphics/scene/deployment/deployment-picture.ts';
import { FONTS } from '../../graphics/scene/deployment/fonts.ts';
import type { Scene } from '../../graphics/scene/drawing/display-list.ts';
import { Pen } from '../../graphics/scene/drawing/pen.ts';
import type { HitTarget, Picture, Viewport } from '../../graphics/scene/drawing/picture.ts';
import type { Theme } from '../../graphics/scene/theme/palettes.ts';
import { sceneColors } from '../../graphics/scene/theme/scene-colors.ts';
import { createWorld } from '../../scenario/open.ts';
import { capacityOfSize } from '../../sim/aurora/settings/instance-size.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import styles from './report.module.css';
import { displayName, shortenName } from './report-text.ts';

/** The part of a card's width that its name cannot use, if a short ID is beside or above it. */
const CARD_INSET_PX = { beside: 76, stacked: 14 };

/** Returns the view of a cluster at rest, without the application. */
function viewOf({ topology }: ImportedCluster): ClusterView {
  const run = createClusterRun(topology);
  const { application: _, ...config } = run.scenario.config;
  return buildClusterView(createWorld({ ...run, scenario: { ...run.scenario, config } }));
}

function drawTopology(
  view: ClusterView,
  cluster: ImportedCluster,
  names: Readonly<Record<string, string>> | null,
  { widthPx, theme, measure }: Viewport,
): Picture<HitTarget> {
  const [first, tied] = cluster.assumed.roles ? [] : firstInLine(cluster.topology);
  const options: DeploymentOptions = {
    memoryOf: (size) => capacityOfSize(size).memoryGiB,
    // A tie has no arrow, because AWS may promote any of the tied readers.
    ...(first !== undefined && tied === undefined && { firstInLine: first }),
    isFirstInLineSafe: listFindings(cluster).every(({ id }) => id !== 'smaller-first-in-line'),
    ...(names && { extraLabels: names }),
  };
  const layout = layoutDeployment(view, { x: 0, y: 0, w: widthPx, spacing: 0.2 }, options);
  const [face, inset] = layout.hasStackedLabels
    ? [FONTS.tiny, CARD_INSET_PX.stacked]
    : [FONTS.small, CARD_INSET_PX.beside];
  const shortNames = Object.entries(names ?? {}).map(([id, name]) => {
    const idWidth = layout.hasStackedLabels ? 0 : Math.max(0, measure(id, FONTS.name.font) - 24);
    const maxWidth = (layout.instances[id]?.w ?? 0) - inset - idWidth;
    return [id, shortenName(name, (text) => measure(text, face.font) <= maxWidth)];
  });
  const pen = new Pen(sceneColors(theme), measure);
  drawDeployment(pen, view, layout, { ...options, extraLabels: Object.fromEntries(shortNames) });
  const size = { width: widthPx, height: layout.bottom };
  const layers = { ground: pen.items, actors: [], front: [] };
  return {
    scene: { ...size, background: pen.colors.stage, ...layers },
    hitTargets: [],
    description: describeDeployment(view, layout, options),
  };
}

/** The cluster in the picture that the incidents use, with the user's name for each instance. */
export class TopologyPicture {
  readonly root = createElement('div', styles['picture']);
  readonly #host: PictureHost<HitTarget>;
  #shown: { readonly cluster: ImportedCluster; readonly view: ClusterView } | null = null;

  constructor() {
    const ignore = (): void => {};
    this.#host = new PictureHost(this.root, {
      // Painting changes the element's height, which a resize observer's callback must not do.
      onInvalidate: () => requestAnimationFrame(() => this.#paint()),
      activate: ignore,
      openMenu: ignore,
    });
  }

  /** The element must be in the document, because the picture's height depends on its width. */
  show(cluster: ImportedCluster): void {
    this.#shown = { cluster, view: viewOf(cluster) };
    this.#paint();
  }

  #paint(): void {
    const widthPx = this.root.clientWidth;
    if (!this.#shown || widthPx === 0) return;
    const { cluster, view } = this.#shown;
    const entries = Object.entries(cluster.names.instances);
    const names = Object.fromEntries(entries.map(([id, name]) => [id, displayName(name)]));
    this.#host.show((viewport) => {
      const labels = entries.length > 0 ? names : null;
      const picture = drawTopology(view, cluster, labels, { ...viewport, widthPx });
      this.root.style.blockSize = `${picture.scene.height}px`;
      return picture;
    });
  }

  /** Returns the picture without the user's names, for exports. */
  snapshot(theme: Theme): Scene | null {
    if (!this.#shown) return null;
    const { cluster, view } = this.#shown;
    return drawTopology(view, cluster, null, { ...this.#host.viewport, theme }).scene;
  }
}
