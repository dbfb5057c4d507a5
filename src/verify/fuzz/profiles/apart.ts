import type { Act } from '../../../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import {
  AZS,
  INITIAL_WRITER_ID,
  initialHostOf,
  replicaId,
  SLOTS,
  segmentId,
  zoneOfHost,
} from '../../../sim/aurora/volume/topology.ts';
import type { ClusterChanges } from '../cluster.ts';
import type { SeededRng } from '../dice.ts';
import type { Profile } from './profile.ts';
import { allAt, crashes, type TimedActs } from './profile-parts.ts';

const REPLICA = replicaId(0);

/** A permille is a fifth of a millisecond. */
export const LENGTH_MS = [200, 200] as const;

/** Nothing happens but what a profile says. */
export const ONLY = { rows: [], faults: [], count: [0, 0], isAll: true, heals: false } as const;

/** One group, a replica to take over, and no load. */
export const calm = (rng: SeededRng): ClusterChanges => ({
  groups: 1,
  pagesPerGroup: 31,
  hostsPerZone: 2,
  replicas: 1,
  connections: 3,
  steady: false,
  pgclRule: rng.pick(['scl', 'perRecord']),
});

export const cutWriter = (hosts: readonly string[], on: boolean): readonly Act[] =>
  hosts.length === 0 ? [] : [{ op: 'partition', from: [INITIAL_WRITER_ID], to: hosts, on }];

/** Acts one after another. */
class Script {
  readonly #rng: SeededRng;
  readonly acts: TimedActs[] = [];
  #atPermille = 0;

  constructor(rng: SeededRng) {
    this.#rng = rng;
  }

  wait(min: number, max: number): this {
    this.#atPermille += this.#rng.between(min, max);
    return this;
  }

  do(...acts: readonly Act[]): this {
    this.acts.push(allAt(this.#atPermille, acts));
    return this;
  }

  /** So many times in a thousand. */
  perhaps(permille: number, ...acts: readonly Act[]): this {
    return this.#rng.permille(permille) ? this.do(...acts) : this;
  }
}

/** Copies that a write does not reach: one of each zone, or any. */
const missedBy = (rng: SeededRng, hosts: readonly string[]): readonly string[] =>
  rng.permille(200)
    ? AZS.flatMap((az) =>
        rng.some(
          hosts.filter((id) => zoneOfHost(id) === az),
          1,
        ),
      )
    : rng.some(hosts, rng.pick([0, 2, 2, 3, 4, 5]));

/** A few writes that reach some copies each. Returns those that have everything. */
function writeApart(script: Script, rng: SeededRng, hosts: readonly string[]): readonly string[] {
  let complete = hosts;
  for (let left = rng.between(1, 3); left > 0; left--) {
    const missed = missedBy(rng, hosts);
    complete = complete.filter((host) => !missed.includes(host));
    script
      .do(...cutWriter(missed, true), { op: 'write', count: rng.between(1, 2) })
      .wait(2, 40)
      .do(...cutWriter(missed, false));
  }
  return complete;
}

/** What comes between the last write and the crash. */
type Between = (rng: SeededRng, complete: readonly string[]) => readonly Act[];

/**
 * Writes that reach some copies each, none of which may ask another. Then the writer crashes, mostly with those that
 * have everything, and now and then whoever came after it.
 */
const apart =
  (between: Between = () => []) =>
  (rng: SeededRng, { hostsPerZone }: ClusterConfig): TimedActs => {
    const hosts = SLOTS.map((slot) => initialHostOf(hostsPerZone, 0, slot));
    const script = new Script(rng).wait(5, 20);
    script.perhaps(700, { op: 'partition', from: hosts, to: hosts, on: true });
    const complete = writeApart(script, rng, hosts);
    const meanwhile = between(rng, complete);
    script.perhaps(200, { op: 'read', target: REPLICA }).do(...meanwhile);
    script.wait(0, meanwhile.length > 0 ? 150 : 10);
    const crashed = rng.permille(700) ? complete.slice(0, 4) : rng.some(hosts, rng.below(4));
    script.do(...crashes([INITIAL_WRITER_ID, ...crashed]));
    if (rng.permille(400)) {
      const next = rng.permille(700) ? complete : rng.some(hosts, 2);
      script.wait(130, 200).do({ op: 'read', target: REPLICA }).wait(10, 40);
      script.do(...crashes([REPLICA, ...next]));
      script.do(
        ...[INITIAL_WRITER_ID, ...crashed].map((target): Act => ({ op: 'restore', target })),
      );
    }
    return script.acts.flat();
  };

/** A member is replaced, mostly one that has everything. */
const replaced: Between = (rng, complete) => {
  const target = rng.pick(complete) ?? segmentId(0, rng.pick(SLOTS) ?? 'a');
  return [{ op: 'replace', target, reason: 'hot' }];
};

/** A zone goes and is given up for long. */
const loseZoneLongTerm: Between = (rng) => {
  const az = rng.pick(AZS) ?? 'C';
  return [
    { op: 'crash-zone', az },
    { op: 'extended-loss', az, on: true },
  ];
};

/** Copies that differ when the writer crashes, in all the ways in which a quorum can be counted. */
export const APART_PROFILES: readonly Profile[] = [
  {
    ...ONLY,
    id: 'copies-apart',
    title: 'A crash with diverged segments',
    says: 'Each write reaches only some segments, and gossip is blocked. Then the writer and some storage nodes crash.',
    changes: calm,
    lengthMs: LENGTH_MS,
    always: apart(),
  },
  {
    ...ONLY,
    id: 'tails-apart',
    title: 'A crash with diverged full and tail segments',
    says: 'Three full and three tail segments diverge, and then the writer crashes.',
    changes: (rng) => ({ ...calm(rng), quorumModel: 'full-tail' }),
    lengthMs: LENGTH_MS,
    always: apart(),
  },
  {
    ...ONLY,
    id: 'groups-apart',
    title: 'One of two protection groups falls behind',
    says: 'The segments of one protection group diverge while a second, on separate storage nodes, receives every write. Then the writer crashes.',
    changes: (rng) => ({ ...calm(rng), groups: 2, hostsPerZone: 4 }),
    lengthMs: LENGTH_MS,
    always: apart(),
  },
  {
    ...ONLY,
    id: 'member-replaced',
    title: 'A crash after a diverged segment is replaced',
    says: 'Segments diverge, one of them is replaced, and then the writer crashes.',
    changes: (rng) => ({ ...calm(rng), hostsPerZone: 3 }),
    lengthMs: LENGTH_MS,
    always: apart(replaced),
  },
  {
    ...ONLY,
    id: 'zone-given-up',
    title: 'A crash with diverged segments and a 3 of 4 quorum',
    says: 'Segments diverge, an Availability Zone fails and the write quorum changes to 3 of 4, and then the writer crashes.',
    changes: calm,
    lengthMs: LENGTH_MS,
    always: apart(loseZoneLongTerm),
  },
];
