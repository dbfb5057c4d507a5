/** Defines the drills of a topology. Each is a run with one fault and a well-behaved application. */

import { IDLE_CONFIG } from '../../scenario/demonstrations/base-config.ts';
import type { Run } from '../../scenario/run.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import {
  type ApplicationConfig,
  DEFAULT_APPLICATION,
} from '../../sim/aurora/settings/application-config.ts';
import { DEFAULT_DEPLOYMENT_TUNING } from '../../sim/aurora/settings/deployment.ts';
import { AZS, type Az, INITIAL_WRITER_ID } from '../../sim/aurora/volume/topology.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import { endOfInstant, seconds } from '../../sim/engine/time.ts';
import { PUBLISHED_FAILOVER } from '../../text/failover-time.ts';
import { capitalize } from '../../text/format.ts';
import type { Topology } from './cluster.ts';
import { firstInLine } from './findings.ts';
import { CLUSTER_DESCRIPTION } from './links.ts';

const ZONE_FAULTS = { A: 'zone-a-loss', B: 'zone-b-loss', C: 'zone-c-loss' } as const;

type DrillFault = 'writer-crash' | (typeof ZONE_FAULTS)[Az] | 'reader-loss' | 'planned-failover';

/** How long AWS says that writes are interrupted. */
interface PublishedRange {
  readonly text: string;
  /** The URL of the page that says so. */
  readonly source: string;
}

export interface Drill {
  readonly fault: DrillFault;
  readonly title: string;
  /** The zone that is lost, if any. */
  readonly az: Az | null;
  /** The readers that AWS would choose from. It is empty if the fault causes no promotion. */
  readonly candidates: readonly ActorId[];
  /** Null if the fault spares the writer. */
  readonly published: PublishedRange | null;
  /** The run's length is the longest time that the drill waits for writes to resume. */
  readonly run: Run;
}

export const FAULT_AT_US = seconds(3);
/** Long enough for the simulated control plane to recreate a writer, which takes two minutes. */
const MAX_WAIT_US = seconds(180);
const SEED = 1;

/** A client that recovers as quickly as DNS allows, so that the drills measure the cluster. */
const APPLICATION: ApplicationConfig = {
  ...DEFAULT_APPLICATION,
  requestsPerSecond: 2,
  poolSize: 2,
  readTimeoutUs: seconds(2),
  onReadOnlyError: 'discard',
};

export const DRILL_TIMING_NOTE =
  'Times are simulated, not measured on AWS. They assume a client that times out after 2 s, discards read-only connections and respects the DNS TTL.';

const source = PUBLISHED_FAILOVER.url;
const PUBLISHED = {
  promotion: { text: capitalize(PUBLISHED_FAILOVER.range), source },
  recreation: { text: 'Typically under 10 minutes', source },
  noZoneLeft: { text: 'Until you create an instance in another zone', source },
};

/** Returns the run of a topology without any fault. */
export const createClusterRun = (instances: Topology): Run => ({
  scenario: {
    id: 'drill',
    ...CLUSTER_DESCRIPTION,
    config: {
      ...IDLE_CONFIG,
      groups: 1,
      pagesPerGroup: 31,
      hostsPerZone: 2,
      replicas: instances.length - 1,
      connections: 1,
      deployment: { ...DEFAULT_DEPLOYMENT_TUNING, instances },
      application: APPLICATION,
    },
    lengthUs: FAULT_AT_US + MAX_WAIT_US,
  },
  seed: SEED,
  interventions: [],
});

function createRun(instances: Topology, title: string, act: Act): Run {
  const run = createClusterRun(instances);
  const says = 'An application writes through the cluster endpoint while one fault strikes.';
  return {
    ...run,
    scenario: { ...run.scenario, title: `Drill: ${title}`, says },
    interventions: [{ at: endOfInstant(FAULT_AT_US), act }],
  };
}

/** Returns the drills that apply to a topology. The two that need a reader are omitted without one. */
export function listDrills(topology: Topology): readonly Drill[] {
  const defineDrill = (fault: DrillFault, title: string, act: Act): Drill => {
    const run = createRun(topology, title, act);
    return { fault, title, az: null, candidates: [], published: null, run };
  };
  const failover = (candidates: readonly ActorId[], otherwise: PublishedRange) => ({
    candidates,
    published: candidates.length > 0 ? PUBLISHED.promotion : otherwise,
  });
  const zoneDrill = (az: Az): Drill => ({
    ...defineDrill(ZONE_FAULTS[az], `Availability Zone ${az} is lost`, { op: 'crash-zone', az }),
    az,
    ...(az === topology[0]?.az && failover(firstInLine(topology, az), PUBLISHED.noZoneLeft)),
  });
  const candidates = firstInLine(topology);
  const writerLoss = failover(candidates, PUBLISHED.recreation);
  const crash: Act = { op: 'crash', target: INITIAL_WRITER_ID };
  const drills = [
    { ...defineDrill('writer-crash', 'The writer crashes', crash), ...writerLoss },
    ...AZS.map(zoneDrill),
  ];
  const [reader] = candidates;
  if (reader === undefined) return drills;
  const promote: Act = { op: 'promote', target: null };
  return [
    ...drills,
    defineDrill('reader-loss', 'A reader is lost', { op: 'crash', target: reader }),
    { ...defineDrill('planned-failover', 'Planned failover', promote), ...writerLoss },
  ];
}
