/** Sample output of the two AWS CLI commands, for fictional clusters. */
import oneZoneClusters from './samples/one-zone.clusters.json' with { type: 'json' };
import oneZoneInstances from './samples/one-zone.instances.json' with { type: 'json' };
import singleClusters from './samples/single.clusters.json' with { type: 'json' };
import singleInstances from './samples/single.instances.json' with { type: 'json' };
import threeTiersClusters from './samples/three-tiers.clusters.json' with { type: 'json' };
import threeTiersInstances from './samples/three-tiers.instances.json' with { type: 'json' };

const defineSample = (label: string, clusters: object, instances: object) => ({
  label,
  clusters: JSON.stringify(clusters, null, 4),
  instances: JSON.stringify(instances, null, 4),
});

export const SAMPLE_OUTPUTS = {
  'three-tiers': defineSample('Mixed sizes', threeTiersClusters, threeTiersInstances),
  single: defineSample('Single instance', singleClusters, singleInstances),
  'one-zone': defineSample('One zone', oneZoneClusters, oneZoneInstances),
};
