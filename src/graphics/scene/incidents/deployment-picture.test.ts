import { describe, expect, it } from 'vitest';
import { createWorld } from '../../../scenario/open.ts';
import { createSixCopiesRun } from '../../../scenario/six-copies-run.ts';
import { DEFAULT_DEPLOYMENT_TUNING } from '../../../sim/aurora/settings/deployment.ts';
import { capacityOfSize } from '../../../sim/aurora/settings/instance-size.ts';
import { buildClusterView } from '../../../sim/aurora/view/cluster-view.ts';
import { AZS } from '../../../sim/aurora/volume/topology.ts';
import { encloses, overlaps } from '../drawing/geometry.ts';
import { Pen } from '../drawing/pen.ts';
import { estimateTextWidth } from '../measure.testkit.ts';
import { findIllegibleTexts } from '../texts.testkit.ts';
import { sceneColors } from '../theme/scene-colors.ts';
import { layoutDeployment } from './deployment-layout.ts';
import { describeDeployment, drawDeployment } from './deployment-picture.ts';

/** Draws a cluster with the given number of instances per zone. R1 is smaller than the others. */
function drawCluster(counts: readonly number[], width: number) {
  const instances = AZS.flatMap((az, i) => Array.from({ length: counts[i] ?? 0 }, () => az)).map(
    (az, i) => ({ az, tier: 15, size: i === 1 ? 'r6g.large' : 'r6g.2xlarge' }),
  );
  const run = createSixCopiesRun();
  const deployment = { ...DEFAULT_DEPLOYMENT_TUNING, instances };
  const config = { ...run.scenario.config, replicas: instances.length - 1, deployment };
  const view = buildClusterView(createWorld({ ...run, scenario: { ...run.scenario, config } }));
  const options = {
    memoryOf: (size: string) => capacityOfSize(size).memoryGiB,
    firstInLine: 'R1',
    extraLabels: { W: 'a-very-long-identifier-of-a-production-writer' },
  };
  const layout = layoutDeployment(view, { x: 0, y: 0, w: width, spacing: 0 }, options);
  const pen = new Pen(sceneColors('light'), estimateTextWidth);
  drawDeployment(pen, view, layout, options);
  const layers = { ground: [], actors: pen.items, front: [] };
  const scene = { width, height: layout.bottom, background: '', ...layers };
  return { view, layout, scene, description: describeDeployment(view, layout, options) };
}

const PLACEMENTS = ['1 0 0', '1 1 1', '2 1 0', '2 2 1', '0 3 0', '16 0 0', '14 1 1', '6 5 5'];

describe.each([344, 374, 760, 1_216])('at a width of %i px', (width) => {
  it.each(PLACEMENTS)('the placement %s has legible cards inside their zones', (placement) => {
    const { view, layout, scene } = drawCluster(placement.split(' ').map(Number), width);
    for (const { id, az } of view.instances) {
      const card = layout.instances[id];
      const zone = layout.zones.find((each) => each.az === az);
      expect(card && zone && encloses(zone.box, card), id).toBe(true);
    }
    const boxes = Object.values({ ...layout.instances, ...layout.nodes });
    expect(boxes).toHaveLength(view.instances.length + 6);
    expect(boxes.filter((a) => boxes.some((b) => a !== b && overlaps(a, b)))).toEqual([]);
    expect(findIllegibleTexts(scene)).toEqual([]);
  });

  it('draws a smaller instance narrower, and describes it', () => {
    const { layout, description } = drawCluster([1, 1, 1], width);
    expect(layout.instances['R1']?.w).toBeLessThan(layout.instances['R2']?.w ?? 0);
    expect(description).toContain('R1 in AZ B: reader, tier 15, r6g.large, first in line');
  });
});
