/** Keeps the replicas' cards in line with the caption, their SELECTs and the lag track. */
import type { LagsByReplica } from '../../../../sim/database/reads/replica-lag.ts';
import type { Micros } from '../../../../sim/engine/time.ts';
import type { LagNote } from '../../../cluster/model.ts';
import { lagWordings } from '../../../cluster/replicas/read-load.ts';
import type { PageValue } from '../../../cluster/value-model.ts';
import type { BothClaim } from '../claim.ts';
import type { ReplicaAnswer, TwoClustersModel } from '../model.ts';
import type { ReplicaFacts } from './facts.ts';

type Halves = Pick<TwoClustersModel, 'aurora' | 'mysql'>;

/** While a caption gives the raced write's lag, a card stays with that write, and ignores later ones. */
function racedLag(note: LagNote | null, lagUs: Micros | undefined): LagNote | null {
  if (!note || lagUs === undefined) return note;
  const lag = { kind: 'measured', lagUs } as const;
  return { ...note, lag, wordings: lagWordings(lag) };
}

/** Beside a SELECT, a page shows the row's committed version, and not a change that is being applied. */
function committedPage(page: PageValue | null, { value }: ReplicaAnswer): PageValue | null {
  if (!page || value === undefined || value === page.value) return page;
  return { value, isChanged: false, isDurable: true };
}

export function alignCards(
  { aurora, mysql }: Halves,
  replicas: ReplicaFacts | null,
  lagUs: BothClaim['lagUs'],
): Halves {
  const { replica } = mysql;
  if (!replicas?.answers || !replica) return { aurora, mysql };
  const { id, answers } = replicas;
  const zones = aurora.zones.map((zone) => ({
    ...zone,
    instances: zone.instances.map((each) => {
      if (each.id !== id) return each;
      const { load, memory } = each;
      return {
        ...each,
        load: load && { ...load, lag: racedLag(load.lag, lagUs?.aurora) },
        memory: memory ? { ...memory, cached: committedPage(memory.cached, answers.aurora) } : null,
      };
    }),
  }));
  const server = { ...replica.server, page: committedPage(replica.server.page, answers.mysql) };
  return {
    aurora: { ...aurora, zones },
    mysql: { ...mysql, replica: { ...replica, server, lag: racedLag(replica.lag, lagUs?.mysql) } },
  };
}

export const cardLagsOf = ({ aurora, mysql }: Halves): LagsByReplica => ({
  ...Object.fromEntries(
    aurora.zones.flatMap(({ instances }) => instances.map(({ id, load }) => [id, load?.lag?.lag])),
  ),
  MySQL: mysql.replica?.lag?.lag,
});
