import { useLayoutEffect, useMemo, useRef } from 'react';
import { compareCandidates, listInstances } from '../../analysis/drill/capacity.ts';
import type { ImportedCluster } from '../../analysis/drill/cluster.ts';
import { createClusterRun } from '../../analysis/drill/drills.ts';
import { listFindings } from '../../analysis/drill/findings.ts';
import { Pen } from '../../graphics/scene/drawing/pen.ts';
import type { HitTarget, Picture, Viewport } from '../../graphics/scene/drawing/picture.ts';
import { describedScene } from '../../graphics/scene/drawing/picture.ts';
import {
  type DeploymentOptions,
  layoutDeployment,
} from '../../graphics/scene/incidents/deployment-layout.ts';
import {
  describeDeployment,
  drawDeployment,
} from '../../graphics/scene/incidents/deployment-picture.ts';
import { FONTS } from '../../graphics/scene/incidents/fonts.ts';
import { sceneColors } from '../../graphics/scene/theme/scene-colors.ts';
import { createWorld } from '../../scenario/open.ts';
import { capacityOfSize } from '../../sim/aurora/settings/instance-size.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { stillPicture } from '../incidents/small-picture.tsx';
import { usePictureHost } from '../screen/use-picture-host.ts';
import { useScreenExport } from '../screen/use-screen-export.ts';
import styles from './report.module.css';
import { describeSize, displayName, shortenName } from './report-text.ts';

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
  const [writer] = listInstances(cluster.topology);
  const [first, tied] = writer && !cluster.assumed.roles ? compareCandidates(cluster, writer) : [];
  const options: DeploymentOptions = {
    memoryOf: (size) => capacityOfSize(size).memoryGiB,
    sizeLabelOf: (id) => describeSize(cluster, id),
    // A tie has no arrow, because AWS may promote any of the tied readers.
    ...(first !== undefined && tied === undefined && { firstInLine: first.id }),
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
  return stillPicture(pen, widthPx, layout.bottom, describeDeployment(view, layout, options));
}

interface TopologyPictureProps {
  readonly cluster: ImportedCluster;
  /** The caption of an exported picture. */
  readonly headline: string;
}

/** The cluster in the picture that the incidents use, with the user's name for each instance. */
export function TopologyPicture({ cluster, headline }: TopologyPictureProps) {
  const root = useRef<HTMLDivElement>(null);
  const picture = usePictureHost(root);
  const view = useMemo(() => viewOf(cluster), [cluster]);
  useLayoutEffect(() => {
    const entries = Object.entries(cluster.names.instances);
    const names = Object.fromEntries(entries.map(([id, name]) => [id, displayName(name)]));
    picture?.host.show((viewport) => {
      const drawn = drawTopology(view, cluster, entries.length > 0 ? names : null, viewport);
      picture.host.setHeight(drawn.scene.height);
      return drawn;
    });
  }, [picture, view, cluster]);
  // The host's snapshot and display list contain the user's names, so exports draw without them.
  useScreenExport(() => ({
    says: headline,
    picture: picture && {
      snapshot: (theme) =>
        describedScene(drawTopology(view, cluster, null, { ...picture.viewport, theme })),
    },
  }));
  return <div ref={root} className={styles['picture']} translate="no" />;
}
