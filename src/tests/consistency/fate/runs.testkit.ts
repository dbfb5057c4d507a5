/** The sweep's random runs. A family and a seed determine a run. */

import { createHomeRun } from '../../../scenario/home-run.ts';
import type { Run } from '../../../scenario/run.ts';
import { createTerabyteRun } from '../../../scenario/terabyte-run.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { partitionAct } from '../../../sim/aurora/script-builders.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import { isConsoleSession } from '../../../sim/database/statements/connections.ts';
import { millis, seconds } from '../../../sim/engine/time.ts';
import { SeededRng } from '../../../verify/fuzz/seeded-rng.ts';
import { destroy, kill, ONE_GROUP, restart } from '../claims/runs.testkit.ts';
import { type FateVerdict, Reader } from './driver.testkit.ts';

type Test = (event: AuroraEvent) => boolean;

const notes =
  (type: string, count = 1): Test =>
  (event) => {
    count -= event.notes.filter((note) => note.type === type).length;
    return count <= 0;
  };

const isCommit: Test = ({ notes }) =>
  notes.some((note) => note.type === 'commit-returned' && isConsoleSession(note.session ?? 0));

/**
 * The stages of a write, each with the range of offsets in microseconds at which a fault strikes. The
 * first two are around the change of the row, where the steps begin.
 */
const STAGES: readonly (readonly [test: () => Test | null, fromUs: number, toUs: number])[] = [
  [() => null, -20, -1],
  [() => null, 0, 0],
  [() => notes('batch-sent'), -20, -1],
  [() => notes('batch-sent'), 0, 100],
  [() => notes('persisted', 2), -20, 20],
  [() => notes('acked', 2), -20, 20],
  [() => isCommit, -20, -1],
  [() => isCommit, 0, 20],
  [() => isCommit, 500, 300_000],
];

/** A reader, with the random choices of one run. */
class Script {
  readonly reader: Reader;
  readonly rng: SeededRng;
  readonly #seed: number;

  constructor(reader: Reader, rng: SeededRng, seed: number) {
    this.reader = reader;
    this.rng = rng;
    this.#seed = seed;
  }

  /** The nodes of the word's group, or of the first group until the word is logged. */
  nodes(count = 6): readonly string[] {
    const { view, truth } = this.reader;
    const hosts = view.groups[truth?.group ?? 0]!.segments.map(({ host }) => host);
    return this.rng.sample(hosts, count);
  }

  /** Consecutive seeds stop at consecutive stages. */
  async writeToStage(): Promise<void> {
    const [test, fromUs, toUs] = STAGES[this.#seed % STAGES.length]!;
    await this.reader.write();
    const [event, offsetUs] = [test(), this.rng.between(fromUs, toUs)];
    await (event ? this.reader.waitFor(event, offsetUs) : this.reader.wait(offsetUs));
  }

  /** Either follows the steps, or looks at the run a moment later and around the end of a recovery. */
  async watch(): Promise<void> {
    const { reader, rng } = this;
    if (rng.chancePermille(600)) await reader.step(rng.between(4, 12));
    await reader.wait(rng.between(1, 3_000));
    await reader.waitFor(
      notes(rng.pick(['recovery-points', 'range-recorded'])!),
      rng.between(-50, 50),
    );
    await reader.wait(millis(rng.between(20, 600)));
  }

  async revisit(): Promise<void> {
    const { reader, rng } = this;
    await rng.pick([
      () => reader.wait(-rng.between(1, reader.view.timeUs - millis(200))),
      () => reader.undo(),
      () => reader.reopenLink(),
    ])!();
  }
}

const FAMILIES = {
  async crash(script) {
    await script.writeToStage();
    const az = script.reader.view.instances[0]!.az;
    await script.reader.act(
      script.rng.pick<Act>([kill('W'), kill('W'), { op: 'crash-zone', az }])!,
    );
    await script.watch();
  },
  async race(script) {
    await script.writeToStage();
    await script.reader.act(kill('W'));
    await script.reader.race();
  },
  async 'second failover'(script) {
    const { reader, rng } = script;
    await script.writeToStage();
    await reader.act(kill('W'));
    const phase = rng.pick(['recovery', 'recovery-points', 'range-recorded'])!;
    await reader.waitFor(notes(phase), rng.between(0, 200));
    await reader.act(kill('R1'), restart('W'));
    await script.watch();
  },
  async partition(script) {
    const { reader, rng } = script;
    await script.writeToStage();
    const nodes = script.nodes(rng.pick([3, 6, 6]));
    const cuts: readonly Act[] = [
      { op: 'isolate', target: 'W', on: true },
      { op: 'isolate-zone', az: 'A', on: true },
      partitionAct(['W'], nodes),
      partitionAct(nodes, ['W']),
    ];
    const cut = rng.pick(cuts)!;
    await reader.act(cut);
    await reader.wait(millis(rng.between(1, 100)));
    if (cut.op === 'partition') await reader.act({ op: 'promote', target: null });
    await script.watch();
    await reader.act({ ...cut, on: false } as Act);
    await reader.wait(millis(rng.between(1, 1_500)));
  },
  async 'bad network'(script) {
    const { reader, rng } = script;
    const slow = rng.sample(['W', ...script.nodes()], rng.between(1, 4));
    await reader.act(...slow.map((target): Act => ({ op: 'slow', target, on: true })));
    await script.writeToStage();
    await reader.act(
      ...script.nodes(rng.between(2, 6)).map((target): Act => ({ op: 'drop-next', target })),
    );
    await reader.wait(rng.between(1, 30_000));
    if (rng.chancePermille(600)) await reader.act(kill('W'));
    await script.watch();
  },
  async 'no quorum'(script) {
    const { reader, rng } = script;
    const nodes = script.nodes(rng.between(3, 6));
    await script.writeToStage();
    await reader.act(...nodes.map(kill));
    await reader.wait(millis(rng.between(1, 300)));
    if (rng.chancePermille(600)) await reader.act(kill('W'));
    await reader.wait(millis(rng.between(1, 300)));
    await reader.act(...nodes.map(restart));
    await script.watch();
  },
  async 'no writer'(script) {
    const { reader, rng } = script;
    const givesUp = rng.chancePermille(500);
    await reader.act(kill('W'), ...(givesUp ? [{ op: 'control', on: false } as const] : []));
    await reader.wait(rng.between(1, 3_000));
    await reader.write();
    await (givesUp ? reader.wait(seconds(61)) : script.watch());
  },
  async 'destroyed disks'(script) {
    const { reader, rng } = script;
    await script.writeToStage();
    if (rng.chancePermille(400)) {
      await reader.act(kill('W'));
      await script.watch();
    }
    const nodes = script.nodes();
    await reader.act(...nodes.slice(0, 3).map(destroy));
    await reader.act(...nodes.slice(3, rng.pick([5, 6, 6, 6])).map(destroy));
    await reader.step(2);
    await reader.wait(millis(rng.between(1, 600)));
  },
  async repair(script) {
    const { reader, rng } = script;
    const [behind = '', ...others] = script.nodes(3);
    await reader.act(kill(behind));
    await script.writeToStage();
    await reader.act(...others.slice(rng.below(2)).map(destroy));
    await reader.act(restart(behind));
    for (const type of ['gossip-filled', 'membership', 'membership'])
      await reader.waitFor(notes(type), rng.between(0, 300_000));
    await reader.wait(seconds(3));
  },
  /** Three nodes confirm the word, and the other three answer the recovery. */
  async 'unsafe rule'(script) {
    const { reader, rng } = script;
    const nodes = script.nodes();
    const [stale, holders] = [nodes.slice(0, 3), nodes.slice(3)];
    await reader.act(...stale.map(kill));
    await script.writeToStage();
    await reader.act(kill('W'), ...holders.map(kill), ...stale.map(restart));
    await script.watch();
    await reader.act(...holders.map(restart));
    await reader.wait(millis(rng.between(1, 1_500)));
  },
} satisfies Record<string, (script: Script) => Promise<void>>;

export type Family = keyof typeof FAMILIES;

export type Variant = '10 GB' | '1 TB' | 'engine 8';

export async function sweep(
  family: Family,
  variant: Variant,
  seed: number,
): Promise<readonly FateVerdict[]> {
  const { scenario } = variant === '1 TB' ? createTerabyteRun() : createHomeRun();
  const mutations = family === 'unsafe rule' ? (['three-writes'] as const) : [];
  const config: ClusterConfig = {
    ...scenario.config,
    // Most of a sweep's time goes into waits, so they are shorter.
    detection: {
      ...scenario.config.detection,
      heartbeatUs: millis(200),
      instanceUs: seconds(1),
      segmentUs: seconds(2),
    },
    segmentBytes: ONE_GROUP.segmentBytes,
    ...(variant === 'engine 8' && { engine: 8 }),
    mutations,
  };
  const run: Run = { scenario: { ...scenario, config }, seed, interventions: [] };
  const script = new Script(await Reader.open(run), new SeededRng(seed), seed);
  await FAMILIES[family](script);
  await script.revisit();
  return script.reader.verdicts;
}
