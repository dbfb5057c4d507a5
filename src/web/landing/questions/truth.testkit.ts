/**
 * What each caption claims about the run. A headline without an entry here fails the test, so a new caption needs one.
 */
import type { QuestionCaption, QuestionMoment } from '../../../lessons/questions/question.ts';
import { CLUSTER_CAPTIONS } from './truth/cluster-captions.testkit.ts';
import {
  alive,
  canWrite,
  count,
  dead,
  type Fact,
  findNode,
  hasMade,
  holders,
  hostOf,
  keepsAll,
  last,
  living,
  named,
  namesIn,
  notes,
  reachedBy,
  replacements,
  sentFor,
  six,
  starts,
  waits,
  writers,
  writes,
  zoneOff,
} from './truth/run-facts.testkit.ts';

/** Sentences that ask or propose something and claim nothing. */
const HEADLINES_WITHOUT_CLAIMS = [
  /^Type a word/,
  /^Two databases commit the same update/,
  /^Both are writing the update/,
];

const received = (
  m: QuestionMoment,
  type: 'copied' | 'gossip-filled',
  host?: string,
  peer?: string,
): boolean =>
  notes(m).some(
    (note) =>
      note.type === type &&
      hostOf(m, note.segment) === host &&
      hostOf(m, note.type === 'copied' ? note.source : note.peer) === peer,
  );

const FACTS: readonly Fact[] = [
  [/^(\w+) of 6 storage nodes are up\.$/, (m, [, n]) => living(m) === count(n)],
  [/^You update one row on a 16 KB page\.$/, (m) => living(m) === 6],
  [/^Your UPDATE is on its way to the writer\.$/, (m) => waits(m)],
  [/^The writer changes the page in its buffer cache\.$/, (m) => sentFor(m).length === 0],
  [/^The writer sends redo records to all six storage nodes\.$/, (m) => sentFor(m).length > 0],
  [
    /^(\w+) writes the records to disk, then acknowledges\.$/,
    (m, [, id]) => six(m).some(({ host, scl }) => host === id && scl >= (m.write?.commitLsn ?? 0)),
  ],
  [
    /^Four acks make a write quorum: the write is durable\.$/,
    (m) => m.view.volume.vdl >= (m.write?.commitLsn ?? 1e9),
  ],
  [
    /^Committed\. A write sends redo records, never pages\.$/,
    (m) =>
      notes(m).some((note) => note.type === 'commit-returned' && note.lsn === m.write?.commitLsn),
  ],

  // The number of records is checked against the picture.
  [/^(\w+) has an old page and \w+ newer redo records?\.$/, (m, [, id]) => !dead(m, id)],
  [/^(\w+) has the latest version of this page\.$/, (m, [, id]) => !dead(m, id)],
  [/^(\w+) is restarting with an empty cache\.$/, (m, [, id]) => starts(m, id)],
  [/^(\w+) is down\./, (m, [, id]) => dead(m, id)],
  [
    /^(\w+) asks (\w+) for this page\.$/,
    (m, [, who, whom]) =>
      m.view.instances.some(
        ({ id, pendingReads }) =>
          id === who && pendingReads.some(({ segment }) => hostOf(m, segment) === whom),
      ),
  ],
  [/^(\w+) applies the redo records to its old page\.$/, (m, [, id]) => alive(m, id)],
  [/^(\w+) does not respond\.$/, (m, [, id]) => !alive(m, id)],
  [
    /^(\w+) was destroyed, along with its disk\.$/,
    (m, [, id]) => findNode(m, id)?.state === 'lost',
  ],
  [/^(\w+) reconstructed this page from its redo log\.$/, (m, [, id]) => hasMade(m, id, true)],
  [/^(\w+) already had the latest version of this page\.$/, (m, [, id]) => hasMade(m, id, false)],

  [
    /^Read replica (\w+) shares the writer’s storage\.$/,
    (m, [, id]) => m.view.instances.some((each) => each.id === id && each.role === 'replica'),
  ],
  [/^Replica lag grows, and the writer does not wait\.$/, (m) => canWrite(m)],
  [/^(\w+) is catching up\.$/, (m, [, id]) => alive(m, id)],
  [/^(\w+) has caught up: replica lag is [\d.]+ ms\.$/, (m, [, id]) => alive(m, id)],

  [
    /^(The writer|\w+) asks the storage nodes where the log ends\.$/,
    (m, [, id]) => findNode(m, named(id))?.state === 'recovering',
  ],
  [
    /^(The writer|\w+) finds the end of the log: the volume complete LSN \(VCL\)\.$/,
    (m, [, id]) =>
      findNode(m, named(id))?.state === 'recovering' &&
      last(m, 'recovery-points')?.instance === named(id),
  ],
  [
    /^The writer is down\. The storage nodes still have the data\.$/,
    (m) => writers(m).length === 0,
  ],
  [/^Every write goes through one writer\.$/, (m) => writers(m).length === 1],
  [
    /^Failover: (\w+) is promoted, and no commit is lost\.$/,
    (m, [, id = '']) => writes(m, id) && keepsAll(m),
  ],
  [/^(\w+) now writes to the same six storage nodes\.$/, (m, [, id = '']) => writes(m, id)],
  [/^A committed (?:write|row) was lost\.$/, (m) => !keepsAll(m)],

  [/^Each Availability Zone \(AZ\) holds two of the six copies\.$/, (m) => living(m) === 6],
  [
    /^Availability Zone (\w) is down\. Writes continue\.$/,
    (m, [, az]) => zoneOff(m, az) && canWrite(m),
  ],
  [
    /^Lose an AZ plus one node \(AZ\+1\): writes stop/,
    (m) => living(m) === 3 && [...'ABC'].some((az) => zoneOff(m, az)),
  ],
  [/^Three nodes left: writes stop, but the data survives\.$/, (m) => living(m) === 3],
  [/^Reads continue\. Writes wait for one more node\.$/, (m) => living(m) === 3],
  [
    /^(\w+) is back, and the write commits\.$/,
    (m, [, id]) => alive(m, id) && m.write?.stages.length === 5,
  ],
  [/^(\w+) is back, and writes continue\.$/, (m, [, id]) => alive(m, id) && canWrite(m)],

  [
    /^(\w+) is copying the segment from (\w+)\.$/,
    (m, [, id, source]) => replacements(m).some(({ host }) => host === id) && !dead(m, source),
  ],
  [/^(\w+) is replacing \w+\.$/, (m, [, id]) => replacements(m).some(({ host }) => host === id)],
  [
    /^(\w+) copied the 10 GB segment from (.+) in \d+ seconds?\.$/,
    (m, [, id, sources]) =>
      replacements(m).length === 0 &&
      six(m).some(({ host }) => host === id) &&
      namesIn(sources).every((source) => received(m, 'copied', id, source)),
  ],
  [
    /^(\w+) now holds the sixth segment\.$/,
    (m, [, id]) => replacements(m).length === 0 && six(m).some(({ host }) => host === id),
  ],
  [/^(\w+) is not responding, but is not replaced yet\.$/, (m, [, id]) => !alive(m, id)],
  [/^No spare node can replace (\w+)\.$/, (m, [, id]) => !alive(m, id)],
  [/^(\w+) is down too[,.]/, (m, [, id]) => dead(m, id)],
  [
    /^(\w+) came back before (\w+) finished copying\.$/,
    (m, [, id]) => !dead(m, id) && replacements(m).length > 0,
  ],
  [
    /^(\w+) is back and keeps its segment\.$/,
    (m, [, id]) => six(m).some(({ host }) => host === id),
  ],
  [/^Six segments with the same 10 GB form a protection group\.$/, (m) => living(m) === 6],

  [
    /^The new protection group cannot be created yet\.$/,
    (m) => m.view.hosts.some(({ id }) => !alive(m, id)),
  ],
  [
    /^The new protection group waits for (\w+)\.$/,
    (m, [, id = '']) => m.view.control.growing !== null && !alive(m, id),
  ],
  [
    /^No page is free, so the write waits for a new protection group\.$/,
    (m) => m.view.groups.length === 1,
  ],
  [/^When one protection group is full, Aurora adds another\.$/, (m) => m.view.groups.length > 1],
  [/^This volume’s only protection group is full: 10 GB\.$/, (m) => m.view.groups.length === 1],
  [/^Aurora adds a protection group for every 10 GB\.$/, (m) => m.view.groups.length === 2],
  [
    /^(\d+) protection groups hold up to ([\d,]+) GB\.$/,
    ({ view }, [, n, gb]) => view.groups.length === count(n) && count(gb) === 10 * count(n),
  ],

  [
    /^On page\s(\d+), in protection group (\d+), on (\w+) storage nodes?\.$/,
    (m, [, page, id, n]) =>
      m.view.groups.some(
        (each) =>
          each.id === count(id) &&
          each.firstPage <= count(page) &&
          each.lastPage >= count(page) &&
          each.segments.filter(({ scl, host }) => scl >= each.pgcl && alive(m, host)).length <=
            count(n),
      ),
  ],
  [/^The row goes on page (\d+), in key order\.$/, (m) => waits(m)],
  [/^The writer looks up the page for the new row\.$/, (m) => waits(m)],

  [/^With three copies, data is lost /, (m) => m.run.scenario.config.quorumModel === '2/3'],
  [
    /^Six copies are over .+ times safer than three\.$/,
    (m) => m.run.scenario.config.quorumModel !== '2/3',
  ],

  [/^Aurora has committed\. MySQL is still waiting\.$/, (m) => !!last(m, 'commit-returned')],
  [
    /^One parallel round trip instead of \d+ sequential hops\.$/,
    (m) => !!last(m, 'commit-returned'),
  ],
  [/^With one slow disk, /, (m) => m.run.interventions.some(({ act }) => act.op === 'slow')],

  [
    /^With a write quorum of (\w+), this row is committed\.$/,
    (m, [, n]) => holders(m) >= count(n) && !!last(m, 'commit-returned'),
  ],
  [/^This commit had to wait for (\w+) acks\.$/, (m, [, n]) => holders(m) >= count(n)],
  [
    /^(The writer|R1) can reach (\w+) storage nodes?\.$/,
    (m, [, who, n]) => reachedBy(m, named(who)) === count(n),
  ],
  [/^The writer is down\. Will the row survive\?$/, (m) => writers(m).length === 0],
  [/^No commit was lost\.$/, (m) => keepsAll(m)],
  [/^The committed row survived\.$/, (m) => keepsAll(m)],

  [/^(The writer|\w+) and all six storage nodes are up\.$/, (m) => canWrite(m) && living(m) === 6],
  ...CLUSTER_CAPTIONS,
];

/** Figures in the second line. These patterns see both lines. */
const WHYS: readonly Fact[] = [
  [/(\w+) storage nodes are left, and/, (m, [, n]) => living(m) === count(n)],
  [/(\w+) copies are a read quorum/, (m, [, n]) => living(m) === count(n)],
  [/(\d) of 6 segments (?:is|are) available/, (m, [, n]) => living(m) === count(n)],
  [/(\w+) other storage nodes? can reconstruct/, (m, [, n]) => living(m) >= count(n)],
  [
    /each storage node (\d+) bytes/,
    (m, [, n]) =>
      count(n) === sentFor(m).reduce((sum, note) => sum + ('bytes' in note ? note.bytes : 0), 0),
  ],
  [
    /\(VDL\) advances to (\d+)/,
    (m, [, lsn]) => notes(m).some((note) => note.type === 'vdl' && note.to === count(lsn)),
  ],
  [/raised the epoch to (\d+)/, (m, [, epoch]) => last(m, 'epoch-raised')?.epoch === count(epoch)],
  [
    /^(\w+) copied .+ from (\w+) by gossip/,
    (m, [, id, peer]) => received(m, 'gossip-filled', id, peer),
  ],
  [/the row is on only (\w+) storage nodes?/, (m, [, n]) => holders(m) === count(n)],
  [
    /the (\d+) TiB limit: ([\d,]+) groups/,
    (m, [, tib, n]) =>
      count(n) === Math.ceil((count(tib) * 1_024) / 10) &&
      count(n) === m.run.scenario.config.maxGroups,
  ],
];

const checked = (
  facts: readonly Fact[],
  text: string,
  moment: QuestionMoment,
): readonly boolean[] =>
  facts.flatMap(([pattern, check]) => {
    const found = text.match(pattern);
    return found ? [check(moment, found)] : [];
  });

/** Whether what is said of a moment is so; null where nobody knows how to find out. */
export function isTrue(
  { headline, detail }: Pick<QuestionCaption, 'headline' | 'detail'>,
  moment: QuestionMoment,
): boolean | null {
  const about = checked(FACTS, headline, moment);
  if (about.length === 0 && !HEADLINES_WITHOUT_CLAIMS.some((each) => each.test(headline)))
    return null;
  return [...about, ...checked(WHYS, `${headline} ${detail}`, moment)].every(Boolean);
}
