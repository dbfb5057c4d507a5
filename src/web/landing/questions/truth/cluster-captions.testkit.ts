import type { QuestionMoment } from '../../../../lessons/questions/question.ts';
import {
  alive,
  canWrite,
  count,
  dead,
  type Fact,
  keepsAll,
  living,
  named,
  namesIn,
  replacements,
  six,
  starts,
  writers,
  writes,
  zoneOff,
} from './run-facts.testkit.ts';

/** `A1 and B1`, or `three nodes`: exactly the storage nodes that are restarting. */
function areRestarting(moment: QuestionMoment, subject = ''): boolean {
  const ids = moment.view.hosts.filter(({ id }) => starts(moment, id)).map(({ id }) => id);
  const names = namesIn(subject);
  return names.length > 0
    ? names.join() === ids.join()
    : count(subject.split(' ')[0]) === ids.length;
}

/** The captions that a question falls back on when it has none of its own. */
export const CLUSTER_CAPTIONS: readonly Fact[] = [
  [/^(The writer|\w+) is recovering the volume\.$/, (m, [, id]) => starts(m, named(id))],
  [/^Failover: (\w+) is being promoted\.$/, (m, [, id]) => starts(m, id)],
  [
    /^(The writer|\w+) cannot recover yet: it needs a fourth segment\.$/,
    (m, [, id]) => starts(m, named(id)) && living(m) === 3,
  ],
  [
    /^(The writer|\w+) cannot recover yet: it needs (\w+) more segments?\.$/,
    (m, [, id, n]) => starts(m, named(id)) && living(m) === 4 - count(n),
  ],
  [
    /^(The writer|\w+) cannot recover yet: (.+) (?:is|are) restarting\.$/,
    (m, [, id, who]) => starts(m, named(id)) && areRestarting(m, who),
  ],
  [
    /^(\w+) is the writer, but clients have not reconnected\.$/,
    (m, [, id = '']) =>
      writes(m, id) &&
      m.view.clients.every((client) => client.kind === 'console' || client.endpoint !== id),
  ],
  [
    /^Writes are blocked: .+ catching up\.$/,
    (m) => living(m) >= 4 && six(m).filter(({ state }) => state === 'complete').length < 4,
  ],
  [
    /^Writes are waiting for undo space\.$/,
    (m) =>
      writers(m).some(({ sessions }) => sessions.some(({ detail }) => detail === 'undo-full')) &&
      m.view.instances.some(({ id }) => !alive(m, id)),
  ],
  [/^No writer: (\w+) will be promoted\.$/, (m, [, id]) => !writers(m).length && !dead(m, id)],
  [
    /^No writer: Availability Zone (\w) is down\.$/,
    (m, [, az]) => !writers(m).length && zoneOff(m, az),
  ],
  [
    /^(The writer|\w+) cannot recover yet: repair is in progress\.$/,
    (m, [, id]) => starts(m, named(id)) && replacements(m).length > 0,
  ],
  [
    /^Writes are blocked until a segment is repaired\.$/,
    (m) => !canWrite(m) && replacements(m).length > 0,
  ],
  [/^No writer is available\.$/, (m) => !writers(m).length],
  [
    /^Writes are blocked: the write quorum needs (\w+) more segments?\.$/,
    (m, [, n]) => living(m) === 4 - count(n),
  ],
  [
    /^Writes continue\. (\w+) is (?:restarting|starting|attaching)\.$/,
    (m, [, id]) => canWrite(m) && starts(m, id),
  ],
  [
    /^Writes continue\. No read replica is left\.$/,
    (m) => canWrite(m) && m.view.instances.filter(({ id }) => alive(m, id)).length === 1,
  ],
  [
    /^(The writer|[RW]\d) is (?:restarting|starting|attaching)\.$/,
    (m, [, id]) => starts(m, named(id)),
  ],
  [
    /^([A-C]\d(?: and [A-C]\d)?|\w+ nodes) (?:is|are) restarting\.$/,
    (m, [, who]) => areRestarting(m, who),
  ],
  [/^Writes continue with (\w+) segments?\.$/, (m, [, n]) => canWrite(m) && living(m) === count(n)],
  [
    /^(.+) (?:is|are) catching up by gossip\.$/,
    (m, [, ids]) => namesIn(ids).every((id) => alive(m, id)),
  ],
  [
    /^(\w+) nodes? left: (?:writes continue|just enough)/,
    (m, [, n]) => living(m) === count(n) && canWrite(m),
  ],
  [
    /^(\w+) nodes? left: (?:writes stop|below the read quorum|a new writer)/,
    (m, [, n]) => living(m) === count(n) && !canWrite(m),
  ],
  [/^All six nodes are down\.$/, (m) => living(m) === 0],
  [
    /^Availability Zone (\w) is down: writes continue\.$/,
    (m, [, az]) => zoneOff(m, az) && canWrite(m),
  ],
  [/^(?:Availability Zone )?\w+ is back: writes continue\.$/, (m) => canWrite(m) && keepsAll(m)],
  [
    /^(\w+) is now the writer\. No commit was lost\.$/,
    (m, [, id = '']) => writes(m, id) && keepsAll(m),
  ],
  [/^\w+ recovered, but a committed write is lost\.$/, (m) => !keepsAll(m)],
  [/^The writer is down\. Storage still has the data\.$/, (m) => writers(m).length === 0],
  [/^All six nodes are up again\.$/, (m) => living(m) === 6],
  [/^Aurora sends each redo record to six storage nodes\.$/, (m) => living(m) === 6],
];
