/** Collects a run's CloudWatch metrics, which `cloudwatch-metrics.ts` defines. */
import { billedVolumeBytes, UsageMeter } from '../../scenario/cost/usage.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import {
  getCurrentWriter,
  getInstance,
  instanceIds,
  type World,
} from '../../sim/aurora/view/view-actors.ts';
import { isInstanceId } from '../../sim/aurora/volume/topology.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import { type Micros, seconds } from '../../sim/engine/time.ts';
import { CLOUDWATCH_METRICS, type MetricName } from './cloudwatch-metrics.ts';
import { InstanceMeter, type MetricValues } from './instance-meter.ts';
import { CLUSTER_SOURCE, type MetricSeries } from './record.ts';

/** The states in which an instance's database engine is running. */
const RUNNING_STATES = ['open', 'recovering', 'following', 'attaching'];
const BILLING_PERIOD_S = 300;
const METRIC_NAMES = Object.keys(CLOUDWATCH_METRICS) as MetricName[];

/** Call `observe` with each event in order, and `sample` whenever the run reaches `nextSampleUs`. */
export class CloudWatchCollector {
  readonly #world: World;
  readonly #meters = new Map<ActorId, InstanceMeter>();
  readonly #usage = new UsageMeter();
  /** The billed I/Os from the start of the run until the end of each second. */
  readonly #billed: { readonly reads: number; readonly writes: number }[] = [];
  /** The values of each source and metric, by second, for the metrics that have reported a value. */
  readonly #values = new Map<string, Map<MetricName, (number | null)[]>>();

  constructor(world: World) {
    this.#world = world;
  }

  get nextSampleUs(): Micros {
    return seconds(this.#billed.length + 1);
  }

  observe(event: AuroraEvent): void {
    this.#usage.read(event);
    const { to } = event.envelope;
    if (isInstanceId(to)) this.#meterOf(to).observe(event);
  }

  sample(): void {
    const world = this.#world;
    const [second, atUs] = [this.#billed.length, this.nextSampleUs];
    const { context: writer, state: writerState } = getCurrentWriter(world);
    const reports = new Map<string, MetricValues>();
    for (const id of instanceIds(world)) {
      const { context, state } = getInstance(world, id);
      const values = this.#meterOf(id).sample(context, writer.volume.vdl, atUs);
      // A partitioned host cannot reach CloudWatch either.
      if (RUNNING_STATES.includes(state) && !world.network.isolated.includes(id))
        reports.set(id, values);
    }
    const lags = [...reports.values()].flatMap((each) => each.AuroraReplicaLag ?? []);
    if (lags.length > 0 && writerState === 'open' && reports.has(writer.id))
      reports.set(writer.id, {
        ...reports.get(writer.id),
        AuroraReplicaLagMaximum: Math.max(...lags),
        AuroraReplicaLagMinimum: Math.min(...lags),
      });
    reports.set(CLUSTER_SOURCE, this.#sampleVolume(writer.groups.length));
    this.#append(reports, second);
  }

  /** Adds the values of `second` to every history, or null where a source reported none. */
  #append(reports: ReadonlyMap<string, MetricValues>, second: number): void {
    for (const source of reports.keys())
      if (!this.#values.has(source)) this.#values.set(source, new Map());
    for (const [source, histories] of this.#values)
      for (const name of METRIC_NAMES) {
        const value = reports.get(source)?.[name] ?? null;
        if (value !== null && !histories.has(name)) histories.set(name, Array(second).fill(null));
        histories.get(name)?.push(value);
      }
  }

  /** Returns a series for each metric and source that has reported at least one value. */
  series(): readonly MetricSeries[] {
    return METRIC_NAMES.flatMap((name) =>
      [...this.#values].flatMap(([source, histories]) => {
        const values = histories.get(name)?.slice();
        return values ? { name, source, values } : [];
      }),
    );
  }

  #meterOf(id: ActorId): InstanceMeter {
    const meter = this.#meters.get(id) ?? new InstanceMeter();
    this.#meters.set(id, meter);
    return meter;
  }

  #sampleVolume(groups: number): MetricValues {
    const { readIos: reads, writeIos: writes } = this.#usage;
    const before = this.#billed.at(-BILLING_PERIOD_S);
    this.#billed.push({ reads, writes });
    return {
      VolumeReadIOPs: reads - (before?.reads ?? 0),
      VolumeWriteIOPs: writes - (before?.writes ?? 0),
      VolumeBytesUsed: billedVolumeBytes(this.#usage, groups, this.#world.network.cluster.config),
    };
  }
}
